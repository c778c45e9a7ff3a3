package io.quorumlock.spring.transaction;

import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps a transaction that could not be fenced or refreshed from committing.
 *
 * @param reason the exception that the caller gets
 */
public record CommitRefusal(Throwable reason) implements TransactionSynchronization {

	@Override
	public void beforeCommit(boolean readOnly) {
		ReflectionUtils.rethrowRuntimeException(this.reason);
	}

	/**
	 * Aborts a transaction that has just begun. If its manager is not known, lets its
	 * commit fail instead.
	 */
	void apply(@Nullable AbstractPlatformTransactionManager manager, TransactionExecutionListener caller,
			TransactionExecution transaction) {
		if (manager != null && transaction instanceof DefaultTransactionStatus status) {
			abort(manager, caller, status);
		}
		else {
			TransactionSynchronizationManager.registerSynchronization(this);
		}
	}

	/**
	 * Rolls back a transaction that has just begun, and throws the reason. Its method
	 * must not run, because it could wait without a limit for the rows of another holder.
	 * Spring does not end a transaction whose listener throws from {@code afterBegin}, so
	 * this method does.
	 * @param caller the listener whose {@code afterBegin} is running
	 */
	public void abort(AbstractPlatformTransactionManager manager, TransactionExecutionListener caller,
			DefaultTransactionStatus transaction) {
		transaction.setRollbackOnly();
		// The remaining listeners must not see the end of a transaction that never began
		manager.getTransactionExecutionListeners()
			.stream()
			.dropWhile((listener) -> listener != caller)
			.skip(1)
			.forEach((listener) -> attempt(() -> listener.afterBegin(transaction, null)));
		attempt(() -> manager.rollback(withoutSuspended(transaction)));
		ReflectionUtils.rethrowRuntimeException(this.reason);
	}

	/**
	 * Returns a status whose rollback resumes no suspended transaction. Spring resumes
	 * that transaction when it gets the exception, and cannot do so twice.
	 */
	private static DefaultTransactionStatus withoutSuspended(DefaultTransactionStatus status) {
		return (status.getSuspendedResources() == null) ? status
				: new DefaultTransactionStatus(status.getTransactionName(), status.getTransaction(),
						status.isNewTransaction(), status.isNewSynchronization(), status.isNested(),
						status.isReadOnly(), status.isDebug(), null);
	}

	private void attempt(Runnable step) {
		try {
			step.run();
		}
		catch (RuntimeException | Error ex) {
			if (ex != this.reason) {
				this.reason.addSuppressed(ex);
			}
		}
	}

}
