package io.quorumlock.spring.transaction;

import io.quorumlock.Lease;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns of the first transaction under a lock in an application that fences nothing, and
 * has not been told so at startup. The check at startup sees only the annotations of the
 * locked method, but the transaction may be that of its caller or of a bean that it
 * calls. Thread-safe.
 */
public final class MissingFenceWarning implements TransactionExecutionListener {

	private static final Logger logger = Loggers.get(MissingFenceWarning.class);

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private volatile boolean enabled;

	private volatile String remedy = "";

	/**
	 * Lets the next transaction under a lock cause the warning.
	 * @param obstacle why the databases cannot be fenced, or {@code null} if they can
	 */
	public void enable(@Nullable String obstacle) {
		this.remedy = (obstacle == null)
				? "Set 'lock.fence-transactions' to true to fence all transactions under a lock, or to false "
						+ "to accept that"
				: "It cannot be fenced, because " + obstacle
						+ ". Compare the fencing token in your statements, and set "
						+ "'lock.fence-transactions' to false";
		this.enabled = true;
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
		if (beginFailure == null && isPending()) {
			try {
				LeaseScope.all().forEach(this::check);
			}
			catch (OutOfMemoryError ex) {
				// Spring would leave the transaction open. The next transaction warns
				// instead
			}
		}
	}

	/** Checks the running transaction of this thread. */
	void check(Lease lease) {
		if (isPending() && lease != LeaseScope.unlocked() && lease.permits() == 1 && SpringTransaction.isActive()
				&& !TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
			String method = TransactionSynchronizationManager.getCurrentTransactionName();
			this.warnOnce.atWarn()
				.log("{} under lock '{}' is not fenced, so an instance that has lost its lock could still commit. {}",
						(method != null) ? "The transaction of " + method : "A transaction", lease.lock().name(),
						this.remedy);
		}
	}

	private boolean isPending() {
		return this.enabled && !this.warnOnce.hasWarned();
	}

}
