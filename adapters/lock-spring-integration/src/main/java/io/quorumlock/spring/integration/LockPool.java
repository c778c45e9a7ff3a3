package io.quorumlock.spring.integration;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

import org.springframework.integration.support.locks.LockRegistry;

/**
 * Keeps one {@link LeasedLock} for each name, for as long as the lock is held or
 * referenced. A thread must find its own lock again, but unused locks must not
 * accumulate, because their keys can come from data.
 */
final class LockPool {

	final LockManager manager;

	final Ticker ticker;

	/** The registry of the old instances, or {@code null} outside a rolling update. */
	final @Nullable LockRegistry<?> former;

	private final Map<LockName, WeakReference<LeasedLock>> locks = new WeakHashMap<>();

	/**
	 * Strong references to the locks that are held. A holder may drop its own reference,
	 * and later obtain the lock again to unlock it.
	 */
	private final Set<LeasedLock> held = ConcurrentHashMap.newKeySet();

	private final Executor later;

	private final AtomicBoolean checkScheduled = new AtomicBoolean();

	/**
	 * Creates an empty pool.
	 * @param later runs a task after a while, to look for locks whose threads have ended
	 */
	LockPool(LockManager manager, @Nullable LockRegistry<?> former, Ticker ticker, Executor later) {
		this.manager = manager;
		this.former = former;
		this.ticker = ticker;
		this.later = later;
	}

	synchronized LeasedLock get(LockName name) {
		WeakReference<LeasedLock> known = this.locks.get(name);
		LeasedLock lock = (known != null) ? known.get() : null;
		if (lock == null) {
			lock = new LeasedLock(name, this);
			// Without the removal, the map would keep the old, equal key, which could be
			// garbage collected while the lock is still in use
			this.locks.remove(name);
			this.locks.put(name, new WeakReference<>(lock));
		}
		return lock;
	}

	synchronized int size() {
		return this.locks.size();
	}

	void held(LeasedLock lock) {
		this.held.add(lock);
		scheduleCheck();
	}

	private void scheduleCheck() {
		if (!this.checkScheduled.get() && this.checkScheduled.compareAndSet(false, true)) {
			this.later.execute(this::freeAbandoned);
		}
	}

	private void freeAbandoned() {
		this.held.forEach(LeasedLock::freeIfAbandoned);
		this.checkScheduled.set(false);
		if (!this.held.isEmpty()) {
			scheduleCheck();
		}
	}

	void released(LeasedLock lock) {
		this.held.remove(lock);
	}

}
