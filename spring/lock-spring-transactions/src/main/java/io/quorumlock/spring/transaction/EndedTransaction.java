package io.quorumlock.spring.transaction;

import java.util.List;

import io.quorumlock.spring.method.call.AmbientTransaction.LockedCall;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A transaction whose last callbacks are running. Its connection is still bound to the
 * thread, and must not enter the fence, because nothing would release the row before the
 * callbacks are over. Unlike {@link TransactionPhases}, this class needs no listener,
 * which Spring does not call in time if a callback has failed the commit.
 */
final class EndedTransaction {

	/** The resources that were bound when a locked call began in such a callback. */
	private static final ThreadLocal<@Nullable List<Object>> RESOURCES = new ThreadLocal<>();

	private EndedTransaction() {
	}

	static boolean isCurrent() {
		return TransactionSynchronizationManager.isActualTransactionActive()
				&& !TransactionSynchronizationManager.isSynchronizationActive();
	}

	/**
	 * Remembers the resources of the transaction during a call. If the call joins the
	 * transaction, Spring shows it as running again.
	 */
	static @Nullable Object around(LockedCall call) throws Throwable {
		List<Object> outer = RESOURCES.get();
		RESOURCES.set(List.copyOf(TransactionSynchronizationManager.getResourceMap().values()));
		try {
			return call.run();
		}
		finally {
			RESOURCES.set(outer);
		}
	}

	/** Returns whether a bound resource may belong to a transaction that has ended. */
	static boolean mayOwn(Object resource) {
		List<Object> resources = RESOURCES.get();
		return isCurrent() || (resources != null && resources.contains(resource));
	}

}
