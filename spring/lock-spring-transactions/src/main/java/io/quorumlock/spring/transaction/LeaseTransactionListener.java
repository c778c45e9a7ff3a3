package io.quorumlock.spring.transaction;

import java.util.function.Supplier;

import io.quorumlock.internal.LeaseScope;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/**
 * Rolls a transaction back instead of committing it if a lease of the thread has been
 * lost, if a transaction of a later holder has begun, or if a failure at the fence may
 * have ended the transaction.
 */
public final class LeaseTransactionListener implements TransactionExecutionListener {

	private final Supplier<@Nullable TransactionFence> fence;

	private final @Nullable AbstractPlatformTransactionManager manager;

	/**
	 * Creates a listener for any transaction manager. It cannot end a transaction that
	 * the fence has refused, and lets its commit fail instead.
	 */
	public LeaseTransactionListener(Supplier<@Nullable TransactionFence> fence) {
		this(fence, null);
	}

	private LeaseTransactionListener(Supplier<@Nullable TransactionFence> fence,
			@Nullable AbstractPlatformTransactionManager manager) {
		this.fence = fence;
		this.manager = manager;
	}

	/**
	 * Returns a listener for one transaction manager, which ends a refused transaction
	 * before its method runs.
	 */
	public LeaseTransactionListener boundTo(AbstractPlatformTransactionManager owner) {
		return new LeaseTransactionListener(this.fence, owner);
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
		if (beginFailure != null) {
			return;
		}
		TransactionFence found;
		try {
			TransactionPhases.begun(transaction);
			if (LeaseScope.depth() == 0) {
				return;
			}
			RollbackSynchronization.begun(transaction);
			found = fence(transaction);
		}
		catch (Error ex) {
			// Spring would leave the transaction open on this thread, and its locks held
			new CommitRefusal(ex).apply(this.manager, this, transaction);
			return;
		}
		if (found != null && !transaction.isReadOnly()) {
			try {
				found.begin(transaction);
			}
			catch (RuntimeException | Error ex) {
				found.rollBack(transaction);
				new CommitRefusal(ex).apply(this.manager, this, transaction);
			}
		}
	}

	@Override
	public void beforeCommit(TransactionExecution transaction) {
		LeaseScope.ensureAllHeld();
		CommitVetoes.check(transaction);
		TransactionPhases.committing(transaction);
	}

	@Override
	public void afterCommit(TransactionExecution transaction, @Nullable Throwable commitFailure) {
		ended(transaction);
	}

	@Override
	public void beforeRollback(TransactionExecution transaction) {
		TransactionPhases.ending(transaction);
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
		CommitVetoes.forget(transaction);
		TransactionPhases.ended(transaction);
	}

	/**
	 * Returns the fence for a transaction, or {@code null} if there is nothing to fence:
	 * the thread holds no lock, or the transaction is only a savepoint within another.
	 */
	private @Nullable TransactionFence fence(TransactionExecution transaction) {
		return (transaction.isNested() || LeaseScope.all().isEmpty()) ? null : this.fence.get();
	}

}
