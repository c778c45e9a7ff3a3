package io.quorumlock.spring.transaction;

import io.quorumlock.spring.reads.SessionCacheRefresher;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Lets {@link SessionCacheRefresher} refresh the caller's data once a transaction has
 * begun. If that fails, the transaction is refused.
 *
 * @param manager ends a refused transaction before its method runs. Without it, the
 * commit fails instead
 */
public record RefreshListener(SessionCacheRefresher reads,
		@Nullable AbstractPlatformTransactionManager manager) implements TransactionExecutionListener {

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
		if (beginFailure != null || !(transaction instanceof DefaultTransactionStatus status)
				|| status.isLocalRollbackOnly()) {
			return;
		}
		try {
			this.reads.transactionBegun(transaction.isReadOnly());
		}
		catch (RuntimeException | Error ex) {
			new CommitRefusal(ex).apply(this.manager, this, transaction);
		}
	}

}
