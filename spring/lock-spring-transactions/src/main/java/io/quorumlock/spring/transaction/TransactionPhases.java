package io.quorumlock.spring.transaction;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Knows which transactions of a thread are committing. Work that starts in the callbacks
 * of a commit does not become a part of that transaction, although Spring still shows it
 * as active. Such a callback may begin another transaction, which is an ordinary one.
 * <p>
 * It also knows whether a transaction is older than a lease, which another thread may
 * have acquired.
 */
final class TransactionPhases {

	/** The phase of each thread's innermost transaction, if there is one. */
	private static final ThreadLocal<@Nullable Phase> INNERMOST = new ThreadLocal<>();

	/** How many leases have got a {@linkplain #nextLeaseNumber() number}. */
	private static final AtomicLong LEASES = new AtomicLong();

	private TransactionPhases() {
	}

	/** Returns the number for a lease that has just been acquired. */
	static long nextLeaseNumber() {
		return LEASES.incrementAndGet();
	}

	static void begun(TransactionExecution transaction) {
		if (isWhole(transaction)) {
			Phase outer = INNERMOST.get();
			// The end of a transaction goes unreported if another listener has failed
			while (outer != null && outer.transaction.isCompleted()) {
				outer = outer.outer;
			}
			INNERMOST.set(new Phase(transaction, LEASES.get(), outer));
		}
	}

	static void committing(TransactionExecution transaction) {
		Phase phase = find(transaction);
		if (phase != null) {
			phase.committing = true;
		}
	}

	/** Notes that a transaction takes no more work, whatever its outcome is. */
	static void ending(TransactionExecution transaction) {
		Phase phase = find(transaction);
		if (phase != null) {
			phase.ending = true;
		}
	}

	static void ended(TransactionExecution transaction) {
		Phase phase = find(transaction);
		if (phase != null) {
			INNERMOST.set(phase.outer);
		}
	}

	/**
	 * Returns {@code false} unless the thread has a transaction whose manager is a bean.
	 */
	static boolean isKnown() {
		return INNERMOST.get() != null;
	}

	/** Returns whether the innermost transaction of this thread is committing. */
	static boolean isCommitting() {
		Phase innermost = INNERMOST.get();
		return innermost != null && innermost.committing;
	}

	/** Returns whether any committing transaction of this thread passes a test. */
	static boolean isCommitting(Predicate<TransactionExecution> test) {
		return Stream.iterate(INNERMOST.get(), Objects::nonNull, (phase) -> phase.outer)
			.anyMatch((phase) -> phase.committing && test.test(phase.transaction));
	}

	/** Does the same, and includes the transactions that are being rolled back. */
	static boolean isEnding(Predicate<TransactionExecution> test) {
		return Stream.iterate(INNERMOST.get(), Objects::nonNull, (phase) -> phase.outer)
			.anyMatch((phase) -> (phase.committing || phase.ending) && test.test(phase.transaction));
	}

	/**
	 * Returns whether a transaction is known to have begun before a lease was acquired.
	 * @param transaction a transaction of this thread, or {@code null} for the innermost
	 * one
	 */
	static boolean isOlder(@Nullable TransactionExecution transaction, long leaseNumber) {
		Phase phase = (transaction != null) ? find(transaction) : INNERMOST.get();
		return phase != null && phase.earlierLeases < leaseNumber;
	}

	private static @Nullable Phase find(TransactionExecution transaction) {
		Phase phase = isWhole(transaction) ? INNERMOST.get() : null;
		while (phase != null && !isSame(phase.transaction, transaction)) {
			phase = phase.outer;
		}
		return phase;
	}

	/**
	 * Returns {@code false} for a savepoint, and for a reactive transaction, which has no
	 * thread.
	 */
	static boolean isWhole(TransactionExecution transaction) {
		return transaction instanceof DefaultTransactionStatus status && status.hasTransaction() && !status.isNested();
	}

	/** The rollback of a refused transaction may come with a copy of its status. */
	static boolean isSame(@Nullable TransactionExecution one, TransactionExecution other) {
		return one instanceof DefaultTransactionStatus first && other instanceof DefaultTransactionStatus second
				&& first.getTransaction() == second.getTransaction();
	}

	private static final class Phase {

		private final TransactionExecution transaction;

		/**
		 * The number of the last lease that was acquired before the transaction began.
		 */
		private final long earlierLeases;

		private final @Nullable Phase outer;

		private boolean committing;

		private boolean ending;

		Phase(TransactionExecution transaction, long earlierLeases, @Nullable Phase outer) {
			this.transaction = transaction;
			this.earlierLeases = earlierLeases;
			this.outer = outer;
		}

	}

}
