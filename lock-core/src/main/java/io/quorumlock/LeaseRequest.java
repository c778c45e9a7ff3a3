package io.quorumlock;

import java.time.Duration;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * Describes which lock to acquire, and how. Start with one of the {@code of} methods, and
 * change what you need with the {@code with} methods:
 *
 * <pre class="code">
 * LeaseRequest.of("orders", orderId).withWaitTime(Duration.ofSeconds(5))
 * </pre>
 * <p>
 * A request is immutable. For each duration that is {@code null}, the lock manager uses
 * its default.
 *
 * @param lock the lock to acquire
 * @param leaseTime how long the lock stays taken if its holder stops renewing it, for
 * example after a crash. The library renews the lease after a third of this time. If this
 * is {@code null}, the default lease time applies, or {@code maxHold} if that is shorter
 * and still long enough for a renewal
 * @param waitTime how long {@code acquire} waits if the lock is taken. Zero means a
 * single attempt
 * @param maxHold the maximum hold time, after which the lease is given up even if it is
 * still in use
 * @param minHold the minimum hold time: how long after the grant the lock stays taken,
 * even if it is released earlier. Use it for work that is so short that an instance with
 * a slower clock would otherwise repeat it
 * @param retain how long this instance may keep the lease after its release, so that the
 * next caller on this instance needs no round trip. The instance gives the lease up as
 * soon as another instance waits for it. A call without a wait time does not count as
 * waiting
 * @param permits how many callers may hold the lock at the same time, counted over all
 * instances
 * @param access whether the lock is a plain lock, or which side of a read-write lock the
 * caller needs
 */
public record LeaseRequest(LockName lock, @Nullable Duration leaseTime, @Nullable Duration waitTime,
		@Nullable Duration maxHold, @Nullable Duration minHold, @Nullable Duration retain, int permits,
		LockAccess access) {

	/** The maximum number of permits of a lock. */
	public static final int MAX_PERMITS = 100;

	private static final int MAX_NAME_LENGTH_WITH_PERMITS = 180;

	/**
	 * The longest duration that a request or a setting accepts. A longer duration is
	 * assumed to be a mistake.
	 */
	public static final Duration MAX_DURATION = Duration.ofDays(365);

	/**
	 * Creates a request.
	 * @throws IllegalArgumentException if a duration or the number of permits is out of
	 * range, if the name is too long for a lock with permits, or if a read-write lock
	 * does not support a part of the request
	 */
	public LeaseRequest {
		Objects.requireNonNull(lock, "'lock' must not be null");
		requirePositive("leaseTime", leaseTime);
		requirePositive("maxHold", maxHold);
		// Other libraries write "no minimum hold time" as zero
		minHold = Duration.ZERO.equals(minHold) ? null : minHold;
		requirePositive("minHold", minHold);
		requirePositive("retain", retain);
		if (permits < 1 || permits > MAX_PERMITS) {
			throw new IllegalArgumentException("'permits' must be from 1 to " + MAX_PERMITS + ", but was " + permits);
		}
		if (permits > 1 && lock.name().length() > MAX_NAME_LENGTH_WITH_PERMITS) {
			throw new IllegalArgumentException("The name of lock '" + lock.name() + "' is too long. A lock with "
					+ "permits allows at most " + MAX_NAME_LENGTH_WITH_PERMITS + " characters: shorten it");
		}
		if (Objects.requireNonNull(access, "'access' must not be null") != LockAccess.PLAIN) {
			requireReadWrite(lock, permits, access == LockAccess.SHARED && minHold != null);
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
	 * Creates a request for a lock that is not a read-write lock.
	 * @param lock the lock to acquire
	 * @param leaseTime how long the lock stays taken after its holder has died
	 * @param waitTime how long to wait if the lock is taken
	 * @param maxHold the maximum hold time
	 * @param minHold the minimum hold time
	 * @param retain how long this instance keeps the lease for its next caller
	 * @param permits how many callers may hold the lock at the same time
	 */
	public LeaseRequest(LockName lock, @Nullable Duration leaseTime, @Nullable Duration waitTime,
			@Nullable Duration maxHold, @Nullable Duration minHold, @Nullable Duration retain, int permits) {
		this(lock, leaseTime, waitTime, maxHold, minHold, retain, permits, LockAccess.PLAIN);
	}

	/**
	 * Creates a request for a lock that has one holder at a time.
	 * @param lock the lock to acquire
	 * @param leaseTime how long the lock stays taken after its holder has died
	 * @param waitTime how long to wait if the lock is taken
	 * @param maxHold the maximum hold time
	 * @param minHold the minimum hold time
	 * @param retain how long this instance keeps the lease for its next caller
	 */
	public LeaseRequest(LockName lock, @Nullable Duration leaseTime, @Nullable Duration waitTime,
			@Nullable Duration maxHold, @Nullable Duration minHold, @Nullable Duration retain) {
		this(lock, leaseTime, waitTime, maxHold, minHold, retain, 1);
	}

	/**
	 * Creates a request for a lock without a key, with the lock manager's defaults.
	 * @param name the lock name, such as {@code invoices}
	 * @return the request
	 */
	public static LeaseRequest of(String name) {
		return of(LockName.of(name));
	}

	/**
	 * Creates a request for a lock with a key, with the lock manager's defaults. Requests
	 * with different keys do not block each other.
	 * @param name the lock name, such as {@code orders}
	 * @param key the key, such as the id of an order
	 * @return the request
	 */
	public static LeaseRequest of(String name, String key) {
		return of(LockName.of(name, key));
	}

	/**
	 * Creates a request with the lock manager's defaults.
	 * @param lock the lock to acquire
	 * @return the request
	 */
	public static LeaseRequest of(LockName lock) {
		return new LeaseRequest(lock, null, null, null, null, null);
	}

	/**
	 * Returns a copy of this request with the given lease time. The lease time does not
	 * limit how long you can hold the lock, because the library renews the lease.
	 * @param leaseTime how long the lock stays taken if its holder stops renewing it
	 * @return a new request
	 */
	public LeaseRequest withLeaseTime(Duration leaseTime) {
		return new LeaseRequest(this.lock, leaseTime, this.waitTime, this.maxHold, this.minHold, this.retain,
				this.permits, this.access);
	}

	/**
	 * Returns a copy of this request with the given wait time.
	 * @param waitTime how long to wait if the lock is taken, or zero for a single attempt
	 * @return a new request
	 */
	public LeaseRequest withWaitTime(Duration waitTime) {
		return new LeaseRequest(this.lock, this.leaseTime, waitTime, this.maxHold, this.minHold, this.retain,
				this.permits, this.access);
	}

	/**
	 * Returns a copy of this request with the given maximum hold time. When that time has
	 * passed, the lease is lost, so that work that hangs cannot keep the lock forever.
	 * @param maxHold the time after which the lease is given up even if it is still in
	 * use
	 * @return a new request
	 */
	public LeaseRequest withMaxHold(Duration maxHold) {
		return new LeaseRequest(this.lock, this.leaseTime, this.waitTime, maxHold, this.minHold, this.retain,
				this.permits, this.access);
	}

	/**
	 * Returns a copy of this request with the given minimum hold time. If the instance
	 * dies during that time, the lock stays taken for at most one more lease time.
	 * @param minHold how long after the grant the lock stays taken, even if it is
	 * released earlier
	 * @return a new request
	 */
	public LeaseRequest withMinHold(Duration minHold) {
		return new LeaseRequest(this.lock, this.leaseTime, this.waitTime, this.maxHold, minHold, this.retain,
				this.permits, this.access);
	}

	/**
	 * Returns a copy of this request that lets this instance keep the lease after its
	 * release. Use this for a lock that one instance takes many times in a row, because
	 * the later calls then need no round trip. If the instance dies while it retains the
	 * lease, other instances have to wait as if the lock were held.
	 * @param retain how long to keep the lease after its release
	 * @return a new request
	 */
	public LeaseRequest withRetain(Duration retain) {
		return new LeaseRequest(this.lock, this.leaseTime, this.waitTime, this.maxHold, this.minHold, retain,
				this.permits, this.access);
	}

	/**
	 * Returns a copy of this request for a lock that several callers may hold at the same
	 * time, like a semaphore. Each caller gets one permit.
	 * <p>
	 * The tokens of such a lock cannot be used for fencing, because its holders work in
	 * parallel. If instances request different numbers of permits, the highest number
	 * applies. A permit is never {@linkplain #withRetain retained}.
	 * <p>
	 * Each permit is an ordinary lock, such as {@code partner}, {@code partner:permit-2}
	 * and {@code partner:permit-3}. It is renewed like any other lock, and is free again
	 * within one lease time after a crash. A caller that locks the name without permits
	 * takes the first permit, and so counts towards the limit. An instance logs a warning
	 * when it finds that others have more permits. The name of a lock with permits has at
	 * most 180 characters.
	 * <p>
	 * Within one instance, the waiting calls are served in the order of their arrival. A
	 * call usually finds a free permit in at most three round trips to the store, however
	 * many permits are held. It needs more only if another instance takes the chosen
	 * permit first. A call without a wait time learns in two round trips that no permit
	 * is free. The wait time applies to the search as a whole, but the search may always
	 * take three times {@code lock.node-timeout}, even if the wait time is shorter.
	 * @param permits how many callers may hold the lock at the same time, at most
	 * {@value #MAX_PERMITS}
	 * @return a new request
	 */
	public LeaseRequest withPermits(int permits) {
		return new LeaseRequest(this.lock, this.leaseTime, this.waitTime, this.maxHold, this.minHold, this.retain,
				permits, this.access);
	}

	/**
	 * Returns a copy of this request for one side of a read-write lock. Every request for
	 * this lock name must then be {@code SHARED} or {@code EXCLUSIVE}, on all instances.
	 * <p>
	 * A read-write lock has at most one key, and no permits. A shared request has no
	 * minimum hold time.
	 * @param access {@code SHARED} for a reader, or {@code EXCLUSIVE} for a writer
	 * @return a new request
	 * @since 0.5.0
	 */
	public LeaseRequest withAccess(LockAccess access) {
		return new LeaseRequest(this.lock, this.leaseTime, this.waitTime, this.maxHold, this.minHold, this.retain,
				this.permits, access);
	}

	private static void requireReadWrite(LockName lock, int permits, boolean readsWithMinHold) {
		String name = LockName.requireLegal("name of a read-write lock", lock.name());
		if (permits > 1) {
			throw new IllegalArgumentException(
					"Lock '" + name + "' is a read-write lock, which cannot have permits: remove 'permits'");
		}
		if (lock.keys().size() > 1) {
			throw new IllegalArgumentException("Lock '" + name + "' is a read-write lock, which has at most one key, "
					+ "but " + lock.keys().size() + " were given: lock one key after the other, in a fixed order");
		}
		if (readsWithMinHold) {
			throw new IllegalArgumentException("Lock '" + name + "' is requested as SHARED, and a reader cannot have "
					+ "a minimum hold time: remove 'minHold'");
		}
	}

	private static void requirePositive(String name, @Nullable Duration value) {
		if (value != null && (value.isNegative() || value.isZero() || value.compareTo(MAX_DURATION) > 0)) {
			throw new IllegalArgumentException(
					"'" + name + "' must be more than zero and at most 365 days, but was " + value);
		}
	}

}
