package io.quorumlock.quorum.lease;

import java.time.Duration;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;

/**
 * What a leader can do with the lease of its role, beyond what any holder can do. Only
 * the engine thread uses this class.
 */
public record RoleLease(CallerLease held) {

	/**
	 * Ends the lease as a release does, but reserves the lock on the nodes for a
	 * successor. For a while, only that instance can acquire the lock. The lease's
	 * minimum hold time is ignored.
	 * @param to the public id of the successor
	 * @param timeout the time after which the lock is released if the successor has not
	 * taken it
	 * @param sent runs when the reservation has been passed to the links
	 * @return {@code false} if the lease has already ended
	 */
	public boolean handOver(String to, Duration timeout, Runnable sent) {
		if (timeout.isNegative() || timeout.compareTo(LeaseRequest.MAX_DURATION) > 0) {
			throw new IllegalArgumentException(
					"The timeout of a hand-over must be from zero to 365 days, but was " + timeout);
		}
		LockName.requireLegal("instance id", to);
		if (!this.held.isHeld() || !this.held.finish()) {
			return false;
		}
		this.held.confirmReleased();
		this.held.lease().reserveFor(to, timeout, sent);
		return true;
	}

	/**
	 * Returns how many nodes back the lease, which means that they granted it under a
	 * session that is still valid.
	 * @return the number of nodes, or zero if the lease has ended
	 */
	public int backers() {
		return this.held.isHeld() ? this.held.lease().voterSet().backers() : 0;
	}

	/**
	 * Returns whether renewals have failed on so many nodes that the lease is going to be
	 * lost unless one of them succeeds.
	 */
	public boolean isAtRisk() {
		QuorumLease granted = this.held.lease();
		return granted.risk().threatens(granted.voterSet());
	}

	/**
	 * Runs an observer whenever {@link #isAtRisk} may have changed.
	 * @return a task that removes the observer
	 */
	public Runnable observeRisk(Runnable observer) {
		return this.held.lease().risk().observe(observer);
	}

}
