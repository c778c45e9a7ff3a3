package io.quorumlock.spring.reads;

import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Marks a transaction that keeps a lock, but whose caches have not been refreshed for it.
 * A method with {@code REQUIRES_NEW} leaves this object behind, because it does not use
 * the caches of its caller. The next locked method within the transaction needs a
 * refresh, even if it only joins that lock.
 * <p>
 * It is a resource of the thread, except while its transaction is suspended.
 */
final class PendingRefresh implements TransactionSynchronization {

	private boolean settled;

	private boolean includesEntities;

	private PendingRefresh() {
	}

	static boolean exists() {
		return TransactionSynchronizationManager.hasResource(PendingRefresh.class);
	}

	static void add(RefreshChoice choice) {
		PendingRefresh pending = current();
		if (pending == null) {
			pending = new PendingRefresh();
			TransactionSynchronizationManager.registerSynchronization(pending);
			pending.resume();
		}
		pending.includesEntities |= choice != RefreshChoice.OFF;
	}

	/** A lock that leaves entities alone cannot stand in for one that refreshes them. */
	static void settle(RefreshChoice choice) {
		PendingRefresh pending = current();
		if (pending != null && (choice != RefreshChoice.OFF || !pending.includesEntities)) {
			settle();
		}
	}

	private static @Nullable PendingRefresh current() {
		return (PendingRefresh) TransactionSynchronizationManager.getResource(PendingRefresh.class);
	}

	private static void settle() {
		if (TransactionSynchronizationManager
			.unbindResourceIfPossible(PendingRefresh.class) instanceof PendingRefresh pending) {
			pending.settled = true;
		}
	}

	@Override
	public void suspend() {
		TransactionSynchronizationManager.unbindResourceIfPossible(PendingRefresh.class);
	}

	@Override
	public void resume() {
		if (!this.settled) {
			TransactionSynchronizationManager.bindResource(PendingRefresh.class, this);
		}
	}

	@Override
	public void afterCompletion(int status) {
		settle();
	}

}
