package io.quorumlock.test;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.settings.QuorumSettings;

/**
 * Simulates all other instances of the application, with a second lock engine on the same
 * in-memory store.
 */
final class OtherInstances {

	private final LockEngine engine;

	private final Map<LockName, Lease> leases = new HashMap<>();

	OtherInstances(LockEngine engine) {
		this.engine = engine;
	}

	/** Returns the application's settings, adapted for the simulated instance. */
	static QuorumSettings settings(QuorumSettings application) {
		return new QuorumSettings(application.namespace(), TestLocks.OTHER_INSTANCE, application.quorum(),
				application.leaseTime(), application.waitTime(), null, application.nodeTimeout(),
				application.minNodeTimeout(), application.drift(), application.retry(), application.restartGuard(),
				application.storeTimeout());
	}

	/**
	 * Returns the settings of a role for the application. The other instances never
	 * campaign, so the application has nobody to stand back for. It would also wait for
	 * virtual time, which stands still.
	 */
	static RoleSettings withoutStandBack(RoleSettings role) {
		return new RoleSettings(role.leaseTime(), role.retryInterval(), role.drainTimeout(),
				role.releaseOnDrainTimeout(), role.cooldown(), Duration.ZERO, role.priority(), role.minTenure(),
				role.maxTenure(), role.warmUp(), role.onGrantedFailure());
	}

	private boolean hold(LockName lock, LockAccess access) {
		return this.leases.values()
			.stream()
			.anyMatch((lease) -> lease.isHeld() && lease.lock().covers(lock) && lease.access() == access);
	}

	void take(LockName lock, LockAccess access) {
		if (hold(lock, access)) {
			return;
		}
		letGoIfHeld(lock);
		// With virtual time, the callback runs before acquire() returns. The wait time
		// only makes the application give up a lease that it retains.
		Runnable withdrawal = this.engine.acquire(LeaseRequest.of(lock).withAccess(access), Duration.ofSeconds(1),
				(result) -> {
					if (result instanceof AcquireResult.Acquired acquired) {
						this.leases.put(lock, acquired.lease());
					}
				});
		if (!hold(lock, access)) {
			withdrawal.run();
			throw new IllegalStateException("The other instance cannot take lock '" + lock
					+ "'. If you called loseQuorum(), call "
					+ "restoreQuorum() first. If it already holds one of the keys, call letGo(). If the "
					+ "lock is kept for its minHold, call advance(). If a call of the application waits for the lock, "
					+ "let that call end first");
		}
	}

	void letGo(LockName lock) {
		Lease lease = this.leases.remove(lock);
		if (lease == null) {
			throw new IllegalStateException("'" + lock + "' is not held by another instance. Held there: "
					+ this.leases.keySet() + ". Pass letGo() the same lock that you have passed to holdElsewhere()");
		}
		lease.release();
	}

	void letGoIfHeld(LockName lock) {
		Lease lease = this.leases.remove(lock);
		if (lease != null) {
			lease.release();
		}
	}

	void letAllGo() {
		this.leases.values().forEach(Lease::release);
		this.leases.clear();
	}

}
