package io.quorumlock;

import java.time.Duration;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * A request for a lock, with its lease time, wait time and limits. Values that are
 * {@code null} are taken from the defaults of the lock manager.
 *
 * @param lock what to lock
 * @param leaseTime how long a grant lasts unless renewed; it is renewed at a third of it.
 * If {@code null}, the default, or {@code maxHold} if that is shorter and long enough to
 * be renewed
 * @param waitTime how long {@code acquire} waits for a contended lock; zero means one
 * attempt
 * @param maxHold the time after which the lease is given up even if it is still in use
 * @param minHold how long, from the grant, the lock stays taken even if it is released
 * earlier, for work that takes less time than the clocks of the instances differ
 * @param retain how long this process may keep the lease after its release, so that its
 * next caller needs no round trip; given up at once if another instance waits for the
 * lock, but not for a call without a wait time
 * @param permits how many may hold the lock at a time, on all instances together
 */
public record LeaseRequest(LockName lock, @Nullable Duration leaseTime, @Nullable Duration waitTime,
		@Nullable Duration maxHold, @Nullable Duration minHold, @Nullable Duration retain, int permits) {

	/** The most permits that a lock may have. */
	public static final int MAX_PERMITS = 100;

	private static final int MAX_NAME_LENGTH_WITH_PERMITS = 180;

	/** The longest duration accepted anywhere, as longer ones are mistakes. */
	public static final Duration MAX_DURATION = Duration.ofDays(365);

	/**
	 * Checks the durations.
	 * @throws IllegalArgumentException if one is out of range
	 */
	public LeaseRequest {
		Objects.requireNonNull(lock, "'lock' must not be null");
		requirePositive("leaseTime", leaseTime);
		requirePositive("maxHold", maxHold);
		// No shortest hold, as other libraries write it
		minHold = Duration.ZERO.equals(minHold) ? null : minHold;
		requirePositive("minHold", minHold);
		requirePositive("retain", retain);
		if (permits < 1 || permits > MAX_PERMITS) {
			throw new IllegalArgumentException("'permits' must be from 1 to " + MAX_PERMITS + ", but was " + permits);
		}
		if (permits > 1 && lock.name().length() > MAX_NAME_LENGTH_WITH_PERMITS) {
			throw new IllegalArgumentException("The name of a lock with permits has at most "
					+ MAX_NAME_LENGTH_WITH_PERMITS + " characters: shorten it");
		}
		if (minHold != null && maxHold != null && minHold.compareTo(maxHold) > 0) {
			throw new IllegalArgumentException(
					"'minHold' must be at most 'maxHold', " + maxHold + ", but was " + minHold);
		}
		if (waitTime != null && (waitTime.isNegative() || waitTime.compareTo(MAX_DURATION) > 0)) {
			throw new IllegalArgumentException("'waitTime' must be between zero and 365 days, but was " + waitTime);
		}
	}

	/**
	 * A request for a lock that has one holder at a time.
	 * @param lock what to lock
	 * @param leaseTime how long the lock stays taken after its holder has died
	 * @param waitTime how long to wait for it
	 * @param maxHold the longest hold
	 * @param minHold the shortest hold
	 * @param retain how long this instance keeps the lease for its next caller
	 */
	public LeaseRequest(LockName lock, @Nullable Duration leaseTime, @Nullable Duration waitTime,
			@Nullable Duration maxHold, @Nullable Duration minHold, @Nullable Duration retain) {
		this(lock, leaseTime, waitTime, maxHold, minHold, retain, 1);
	}

	/**
	 * A request for a name, with the manager's defaults.
	 * @param name the name to lock
	 * @return the request
	 */
	public static LeaseRequest of(String name) {
		return of(LockName.of(name));
	}

	/**
	 * A request for a name and key, with the manager's defaults.
	 * @param name the name to lock
	 * @param key the key to lock
	 * @return the request
	 */
	public static LeaseRequest of(String name, String key) {
		return of(LockName.of(name, key));
	}

	/**
	 * A request with the manager's defaults.
	 * @param lock what to lock
	 * @return the request
	 */
	public static LeaseRequest of(LockName lock) {
		return new LeaseRequest(lock, null, null, null, null, null);
	}

	/**
	 * The same request with a lease time.
	 * @param leaseTime how long a grant lasts unless renewed
	 * @return a new request
	 */
	public LeaseRequest withLeaseTime(Duration leaseTime) {
		return new LeaseRequest(this.lock, leaseTime, this.waitTime, this.maxHold, this.minHold, this.retain,
				this.permits);
	}

	/**
	 * The same request with a wait time.
	 * @param waitTime how long to wait for a contended lock
	 * @return a new request
	 */
	public LeaseRequest withWaitTime(Duration waitTime) {
		return new LeaseRequest(this.lock, this.leaseTime, waitTime, this.maxHold, this.minHold, this.retain,
				this.permits);
	}

	/**
	 * The same request with a longest hold.
	 * @param maxHold the time after which the lease is given up
	 * @return a new request
	 */
	public LeaseRequest withMaxHold(Duration maxHold) {
		return new LeaseRequest(this.lock, this.leaseTime, this.waitTime, maxHold, this.minHold, this.retain,
				this.permits);
	}

	/**
	 * The same request with a shortest hold. If the instance dies before that is over,
	 * the lock stays taken for one lease time at most.
	 * @param minHold how long the lock stays taken even if it is released
	 * @return a new request
	 */
	public LeaseRequest withMinHold(Duration minHold) {
		return new LeaseRequest(this.lock, this.leaseTime, this.waitTime, this.maxHold, minHold, this.retain,
				this.permits);
	}

	/**
	 * The same request with a retention, for a lock that one instance takes many times in
	 * a row, which then costs no round trip. If the instance dies meanwhile, others wait
	 * as if the lock was held.
	 * @param retain for how long to keep the lease after it was released
	 * @return a new request
	 */
	public LeaseRequest withRetain(Duration retain) {
		return new LeaseRequest(this.lock, this.leaseTime, this.waitTime, this.maxHold, this.minHold, retain,
				this.permits);
	}

	/**
	 * The same request for one of several permits. The tokens of holders that work side
	 * by side order nothing, so they fence nothing. While instances disagree on the
	 * number, the highest one counts. A permit is never retained.
	 * @param permits how many may hold the lock at a time, at most {@value #MAX_PERMITS}
	 * @return a new request
	 */
	public LeaseRequest withPermits(int permits) {
		return new LeaseRequest(this.lock, this.leaseTime, this.waitTime, this.maxHold, this.minHold, this.retain,
				permits);
	}

	private static void requirePositive(String name, @Nullable Duration value) {
		if (value != null && (value.isNegative() || value.isZero() || value.compareTo(MAX_DURATION) > 0)) {
			throw new IllegalArgumentException(
					"'" + name + "' must be more than zero and at most 365 days, but was " + value);
		}
	}

}
