package io.quorumlock.quorum.engine;

import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.lease.CallerLease;

/**
 * Detects a lock whose thread has ended without releasing it, and logs a warning. Such a
 * lock would be renewed for as long as this process lives. This class does not release
 * the lock, because another thread may still be using it.
 */
public final class LeakedLockDetector {

	private final LockEngine engine;

	private final LockLog log;

	private final AtomicBoolean isScheduled = new AtomicBoolean();

	/** Creates a detector that starts its checks when it is first needed. */
	public LeakedLockDetector(LockEngine engine) {
		this.engine = engine;
		this.log = new LockLog(engine.settings().instanceId(), engine.ticker());
	}

	/**
	 * Starts to monitor the calling thread if the result is a lease. Returns the result.
	 */
	public AcquireResult expect(AcquireResult result) {
		if (result instanceof AcquireResult.Acquired acquired) {
			acquired.lease().expectFrom(Thread.currentThread());
			schedulePoll();
		}
		return result;
	}

	private void schedulePoll() {
		if (!this.isScheduled.get() && this.isScheduled.compareAndSet(false, true)) {
			this.engine.timers().schedule(this.engine.settings().leaseTime().toNanos(), this::poll);
		}
	}

	private void poll() {
		// Reset first, so that a lease acquired meanwhile is checked too
		this.isScheduled.set(false);
		for (CallerLease callerLease : this.engine.monitor().leases()) {
			Thread thread = callerLease.expectedFrom();
			if (thread != null && callerLease.isLive()) {
				if (thread.isAlive()) {
					schedulePoll();
				}
				else {
					callerLease.expectFrom(null);
					this.log.abandoned(callerLease, thread);
				}
			}
		}
	}

}
