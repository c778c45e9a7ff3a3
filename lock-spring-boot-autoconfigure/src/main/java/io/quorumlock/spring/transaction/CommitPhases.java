package io.quorumlock.spring.transaction;

import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Knows which transactions of a thread are committing. Work that starts in the callbacks
 * of a commit does not become a part of that transaction, although Spring still shows it
 * as active. Such a callback may begin another transaction, which is an ordinary one.
 */
final class CommitPhases {

	/** The innermost phase of each thread, or {@code null} while nothing commits. */
	private static final ThreadLocal<@Nullable Phase> INNERMOST = new ThreadLocal<>();

	private CommitPhases() {
	}

	static void begun(TransactionExecution transaction) {
		Phase outer = INNERMOST.get();
		if (outer != null && isWhole(transaction)) {
			INNERMOST.set(new Phase(transaction, false, outer));
		}
	}

	static void committing(TransactionExecution transaction) {
		if (isWhole(transaction)) {
			INNERMOST.set(new Phase(transaction, true, without(transaction)));
		}
	}

	static void ended(TransactionExecution transaction) {
		if (isWhole(transaction)) {
			INNERMOST.set(without(transaction));
		}
	}

	/** Returns whether the innermost transaction of this thread is committing. */
	static boolean isCommitting() {
		Phase innermost = INNERMOST.get();
		return innermost != null && innermost.isCommitting();
	}

	/** Returns whether any committing transaction of this thread passes a test. */
	static boolean isCommitting(Predicate<TransactionExecution> test) {
		return Stream.iterate(INNERMOST.get(), Objects::nonNull, Phase::outer)
			.anyMatch((phase) -> phase.isCommitting() && test.test(phase.transaction()));
	}

	/** Returns the phases that remain if a transaction and all within it have ended. */
	private static @Nullable Phase without(TransactionExecution transaction) {
		Phase innermost = INNERMOST.get();
		for (Phase phase = innermost; phase != null; phase = phase.outer()) {
			if (isSame(phase.transaction(), transaction)) {
				return phase.outer();
			}
		}
		return innermost;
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

	private record Phase(TransactionExecution transaction, boolean isCommitting, @Nullable Phase outer) {
	}

}
