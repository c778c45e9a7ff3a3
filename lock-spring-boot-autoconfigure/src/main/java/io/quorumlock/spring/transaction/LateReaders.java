package io.quorumlock.spring.transaction;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.Lease;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns of a shared lock that is taken within a running transaction, once for each name.
 * Such a transaction is not fenced. It could not commit the token of its seat ahead of
 * its own work, so the other readers would have to wait until it ends. Thread-safe.
 */
final class LateReaders {

	private static final Logger logger = LoggerFactory.getLogger(LateReaders.class);

	/** Bounds the memory of an application that puts data into its names. */
	private static final int MAX_NAMES = 1000;

	private final Set<String> warned = ConcurrentHashMap.newKeySet();

	void warn(Lease reader) {
		if (SpringTransaction.isActive() && this.warned.size() < MAX_NAMES && this.warned.add(reader.lock().name())) {
			String method = TransactionSynchronizationManager.getCurrentTransactionName();
			logger.warn(
					"{} began before it took lock '{}' as SHARED, and is therefore not fenced against writers. "
							+ "Take the lock first: put @DistributedLock on the method that begins the transaction",
					(method != null) ? "The transaction of " + method : "A transaction", reader.lock().name());
		}
	}

}
