package io.quorumlock.spring.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.Lease;
import io.quorumlock.LeaseScope;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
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

	MissingFence() {
	}

	/** Begins to watch the transactions of a context. */
	public void watch(ListableBeanFactory beans) {
		this.watching.set(true);
		beans.getBeansOfType(AbstractPlatformTransactionManager.class, false, false).values().forEach((manager) -> {
			// Another thread may be reading the manager's list
			List<TransactionExecutionListener> all = new ArrayList<>(manager.getTransactionExecutionListeners());
			all.add(this);
			manager.setTransactionExecutionListeners(all);
		});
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
