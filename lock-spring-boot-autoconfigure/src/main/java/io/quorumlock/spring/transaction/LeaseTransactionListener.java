package io.quorumlock.spring.transaction;

import java.util.function.Supplier;

import io.quorumlock.LeaseScope;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/**
 * Rolls a transaction back instead of committing it if a lease of the thread has been
 * lost, or if a transaction of a later holder has begun.
 */
public final class LeaseTransactionListener implements TransactionExecutionListener {

	/** The outermost transaction of each thread that is committing. */
	private static final ThreadLocal<@Nullable TransactionExecution> COMMITTING = new ThreadLocal<>();

	private final Supplier<@Nullable TransactionFence> fence;

	public LeaseTransactionListener(Supplier<@Nullable TransactionFence> fence) {
		this.fence = fence;
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
		TransactionFence found = fence(transaction);
		if (found != null && beginFailure == null && !transaction.isReadOnly()) {
			try {
				found.begin(transaction);
			}
			catch (RuntimeException | Error ex) {
				// Do not throw here, because nobody would end the transaction. Fail its
				// commit instead
				found.rollBack(transaction);
				TransactionSynchronizationManager.registerSynchronization(new Refusal(ex));
			}
		}
	}

	@Override
	public void beforeCommit(TransactionExecution transaction) {
		LeaseScope.ensureAllHeld();
		if (COMMITTING.get() == null) {
			COMMITTING.set(transaction);
		}
	}

	@Override
	public void afterCommit(TransactionExecution transaction, @Nullable Throwable commitFailure) {
		ended(transaction);
	}

	@Override
	public void beforeRollback(TransactionExecution transaction) {
		TransactionFence found = fence(transaction);
		if (found != null) {
			found.keepRaised(transaction);
		}
	}

	@Override
	public void afterRollback(TransactionExecution transaction, @Nullable Throwable rollbackFailure) {
		ended(transaction);
	}

	private static void ended(TransactionExecution transaction) {
		if (COMMITTING.get() == transaction) {
			COMMITTING.remove();
		}
	}

	/**
	 * Returns whether a transaction of this thread is committing. Work that starts at
	 * this point may not become a part of that transaction.
	 */
	static boolean isCommitting() {
		return COMMITTING.get() != null;
	}

	/**
	 * Returns the fence for a transaction, or {@code null} if there is nothing to fence:
	 * the thread holds no lock, or the transaction is only a savepoint within another.
	 */
	private @Nullable TransactionFence fence(TransactionExecution transaction) {
		return (transaction.isNested() || LeaseScope.all().isEmpty()) ? null : this.fence.get();
	}

	/** Makes the commit of a transaction fail with the given exception. */
	private record Refusal(Throwable reason) implements TransactionSynchronization {

		@Override
		public void beforeCommit(boolean readOnly) {
			ReflectionUtils.rethrowRuntimeException(this.reason);
		}

	}

}
