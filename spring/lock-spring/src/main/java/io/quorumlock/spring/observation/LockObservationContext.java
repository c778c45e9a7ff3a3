package io.quorumlock.spring.observation;

import java.time.Duration;

import io.micrometer.observation.Observation;
import io.quorumlock.FencingToken;
import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Observation.Context} for one call of a {@code @DistributedLock} or
 * {@code @LeaderOnly} method.
 */
public final class LockObservationContext extends Observation.Context {

	private final LockName lock;

	private final @Nullable String role;

	private volatile @Nullable FencingToken token;

	private volatile @Nullable Duration waitTime;

	private volatile @Nullable Outcome outcome;

	/**
	 * Creates the context for a call that needs a lock.
	 * @param lock the lock
	 */
	public LockObservationContext(LockName lock) {
		this(lock, null);
	}

	/**
	 * Creates the context for a call that runs only on the leader of a role.
	 * @param role the role
	 */
	public LockObservationContext(String role) {
		this(LockName.ofRole(role), role);
	}

	private LockObservationContext(LockName lock, @Nullable String role) {
		this.lock = lock;
		this.role = role;
	}

	/**
	 * Returns the lock that the call needs.
	 * @return the lock name with its keys or, for a role, the lock that its leader holds
	 */
	public LockName getLock() {
		return this.lock;
	}

	/**
	 * Returns the role of a {@code @LeaderOnly} method.
	 * @return the role, or {@code null} if the call needs a lock
	 */
	public @Nullable String getRole() {
		return this.role;
	}

	/**
	 * Returns the fencing token under which the method runs.
	 * @return the token, which is the term for a role, or {@code null} if no lease was
	 * acquired
	 */
	public @Nullable FencingToken getToken() {
		return this.token;
	}

	/**
	 * Returns how long the call waited for its lease.
	 * @return the time, or {@code null} if no lease was acquired
	 */
	public @Nullable Duration getWaitTime() {
		return this.waitTime;
	}

	/**
	 * Returns whether the call got its lease and kept it.
	 * @return the outcome, or {@code null} until it is known
	 */
	public @Nullable Outcome getOutcome() {
		return this.outcome;
	}

	/**
	 * Records that the call has its lease. This method is internal and may change in any
	 * version.
	 * @param token the fencing token of the lease
	 * @param waitTime how long the call has waited
	 * @hidden
	 */
	public void setAcquired(FencingToken token, Duration waitTime) {
		this.token = token;
		this.waitTime = waitTime;
		this.outcome = Outcome.ACQUIRED;
	}

	/**
	 * Records how the call has ended. This method is internal and may change in any
	 * version.
	 * @param outcome the outcome, or {@code null} if there is none
	 * @hidden
	 */
	public void setOutcome(@Nullable Outcome outcome) {
		this.outcome = outcome;
	}

	/**
	 * The outcomes of a call.
	 */
	public enum Outcome {

		/** The lease was acquired, and not lost while the method ran. */
		ACQUIRED,
		/** The lease was lost while the method ran. */
		LOST,
		/** Another caller still held the lock at the end of the wait time. */
		CONTENDED,
		/** The store was unavailable. */
		UNAVAILABLE,
		/** The waiting thread was interrupted, or the subscription cancelled. */
		ABANDONED,
		/** The request for the lock failed for another reason. */
		FAILED

	}

}
