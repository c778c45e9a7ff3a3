package io.quorumlock.spring.transaction;

import io.quorumlock.Lease;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import org.slf4j.Logger;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns of a shared lock that is taken within a running transaction, once for each name.
 * Such a transaction is not fenced. It could not commit the token of its reader slot
 * ahead of its own work, so the other readers would have to wait until it ends.
 * Thread-safe.
 */
final class UnfencedReaderWarning {

	private static final Logger logger = Loggers.get(UnfencedReaderWarning.class);

	private final WarnOnce warnOnce = new WarnOnce(logger);

	void warn(Lease reader) {
		if (SpringTransaction.isActive()) {
			String method = TransactionSynchronizationManager.getCurrentTransactionName();
			this.warnOnce.about(reader.lock().name())
				.log("{} began before it took lock '{}' as SHARED, and is therefore not fenced against writers. "
						+ "Take the lock first: put @DistributedLock on the method that begins the transaction",
						(method != null) ? "The transaction of " + method : "A transaction", reader.lock().name());
		}
	}

}
