package com.example.bank;

import org.springframework.transaction.TransactionDefinition;

/**
 * What happens around a locked call and within it. Each situation has one pause, at the
 * worst moment for a rival to get the lock.
 */
enum Situation {

	/** The caller does nothing but make the locked call. */
	PLAIN,

	/** The caller has read the entity, and its persistence context stays open. */
	READ_FIRST {
		@Override
		void call(Branch branch, Runnable locked, Runnable pause) {
			branch.inView(() -> {
				branch.read();
				super.call(branch, locked, pause);
			});
		}
	},

	/** The caller has begun the transaction, and has read nothing in it. */
	IN_TRANSACTION {
		@Override
		void call(Branch branch, Runnable locked, Runnable pause) {
			branch.inTransaction(() -> super.call(branch, locked, pause));
		}
	},

	/** The caller has begun the transaction, and has read the entity in it. */
	READ_IN_TRANSACTION {
		@Override
		void call(Branch branch, Runnable locked, Runnable pause) {
			branch.inTransaction(() -> {
				branch.read();
				super.call(branch, locked, pause);
			});
		}
	},

	/** The same with the isolation level that the warning about snapshots advises. */
	READ_COMMITTED {
		@Override
		void call(Branch branch, Runnable locked, Runnable pause) {
			branch.inTransaction(
					(settings) -> settings.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED),
					() -> READ_IN_TRANSACTION.call(branch, locked, pause));
		}
	},

	/** The holder freezes in the transaction in which it reads and writes. */
	FROZEN_IN_TRANSACTION {
		@Override
		void deposit(Branch branch, Runnable pause) {
			branch.inTransaction(() -> FROZEN_BETWEEN_TRANSACTIONS.deposit(branch, pause));
		}
	},

	/** The holder freezes after its read, before the transaction of its write begins. */
	FROZEN_BETWEEN_TRANSACTIONS {
		@Override
		void deposit(Branch branch, Runnable pause) {
			int balance = branch.read();
			pause.run();
			branch.inTransaction(() -> branch.write(balance + 1));
		}
	},

	/**
	 * The deposit joins the outer one of two transactions, which have different managers.
	 */
	TWO_MANAGERS {
		@Override
		void call(Branch branch, Runnable locked, Runnable pause) {
			branch.inTransaction(() -> super.call(branch, () -> branch.inOrderTransaction(locked), pause));
		}
	},

	/** The same, and the caller has read the balance in the outer transaction. */
	READ_WITH_TWO_MANAGERS {
		@Override
		void call(Branch branch, Runnable locked, Runnable pause) {
			branch.inTransaction(() -> {
				branch.read();
				TWO_MANAGERS.call(branch, locked, pause);
			});
		}
	},

	/** The inner transaction begins under the lock, as the warning about it advises. */
	LOCK_FIRST {
		@Override
		void call(Branch branch, Runnable locked, Runnable pause) {
			branch.inTransaction(
					(settings) -> settings.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED),
					() -> super.call(branch, locked, pause));
		}

		@Override
		void deposit(Branch branch, Runnable pause) {
			branch.inOrderTransaction(() -> super.deposit(branch, pause));
		}
	};

	/** Whether the pause is within the deposit, and lasts longer than the lease. */
	boolean freezes() {
		return this == FROZEN_IN_TRANSACTION || this == FROZEN_BETWEEN_TRANSACTIONS;
	}

	boolean readsBeforeTheLock() {
		return this == READ_FIRST || this == READ_IN_TRANSACTION || this == READ_COMMITTED
				|| this == READ_WITH_TWO_MANAGERS;
	}

	boolean hasTwoManagers() {
		return this == TWO_MANAGERS || this == READ_WITH_TWO_MANAGERS || this == LOCK_FIRST;
	}

	/** Does what the caller does around the locked call. */
	void call(Branch branch, Runnable locked, Runnable pause) {
		locked.run();
		if (!freezes()) {
			pause.run();
		}
	}

	/** Does the work under the lock, which always reads the balance again. */
	void deposit(Branch branch, Runnable pause) {
		branch.deposit();
	}

}
