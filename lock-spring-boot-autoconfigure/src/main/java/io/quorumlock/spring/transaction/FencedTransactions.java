package io.quorumlock.spring.transaction;

import java.util.HashSet;
import java.util.Set;

import javax.sql.DataSource;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LockName;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The locks with which open transactions of the calling thread have passed a fence. One
 * that is suspended still protects what the next one does under the same lock, which
 * would otherwise wait for it for ever.
 */
final class FencedTransactions {

	private final ThreadLocal<Set<FencedTransaction>> passed = ThreadLocal.withInitial(HashSet::new);

	boolean contains(Lease lease, DataSource dataSource) {
		return this.passed.get().contains(new FencedTransaction(lease.lock(), lease.fencingToken(), dataSource));
	}

	boolean contains(DataSource dataSource) {
		return this.passed.get().stream().anyMatch((passage) -> passage.dataSource() == dataSource);
	}

	/** Adds a passage, until the present transaction ends. */
	void add(Lease lease, DataSource dataSource) {
		if (TransactionSynchronizationManager.isSynchronizationActive()) {
			FencedTransaction passage = new FencedTransaction(lease.lock(), lease.fencingToken(), dataSource);
			this.passed.get().add(passage);
			TransactionSynchronizationManager.registerSynchronization(new End(passage));
		}
	}

	private record FencedTransaction(LockName lock, FencingToken token, DataSource dataSource) {
	}

	/**
	 * Ends a passage with its transaction, or if this is rolled back to an earlier point.
	 */
	private final class End implements TransactionSynchronization {

		private final FencedTransaction passage;

		private final Set<Object> laterSavepoints = new HashSet<>();

		End(FencedTransaction passage) {
			this.passage = passage;
		}

		@Override
		public void savepoint(Object savepoint) {
			this.laterSavepoints.add(savepoint);
		}

		@Override
		public void savepointRollback(Object savepoint) {
			if (!this.laterSavepoints.contains(savepoint)) {
				FencedTransactions.this.passed.get().remove(this.passage);
			}
		}

		@Override
		public void afterCompletion(int status) {
			FencedTransactions.this.passed.get().remove(this.passage);
		}

	}

}
