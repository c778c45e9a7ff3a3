package io.quorumlock.spring.transaction;

import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.Lease;
import io.quorumlock.internal.LeaseScope;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns of the first transaction under a lock in an application that fences nothing, and
 * has not been told so at startup. The check at startup sees only the annotations of the
 * locked method, but the transaction may be that of its caller or of a bean that it
 * calls. Thread-safe.
 */
public final class MissingFence implements TransactionExecutionListener {

	private static final Logger logger = LoggerFactory.getLogger(MissingFence.class);

	private final AtomicBoolean watching = new AtomicBoolean();

	/** Lets the next transaction under a lock cause the warning. */
	public void watch() {
		this.watching.set(true);
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
		if (beginFailure == null && this.watching.get()) {
			LeaseScope.all().forEach(this::check);
		}
	}

	/** Checks the running transaction of this thread. */
	void check(Lease lease) {
		if (this.watching.get() && lease != LeaseScope.unlocked() && lease.permits() == 1
				&& SpringTransaction.isActive() && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
				&& this.watching.getAndSet(false)) {
			String method = TransactionSynchronizationManager.getCurrentTransactionName();
			logger.warn("{} under lock '{}' is not fenced, so an instance that has lost its lock could still commit. "
					+ "Set 'lock.fence-transactions' to true to fence all transactions under a lock, or to false to "
					+ "accept that", (method != null) ? "The transaction of " + method : "A transaction",
					lease.lock().name());
		}
	}

}
