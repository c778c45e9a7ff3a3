package io.quorumlock.spring.integration;

import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.internal.EngineLease;
import io.quorumlock.internal.LibraryRequest;
import io.quorumlock.log.Loggers;
import io.quorumlock.time.LogThrottle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.integration.support.locks.DistributedLock;

/**
 * A Spring Integration lock that is backed by a lease. The threads of this process first
 * compete for a {@link LocalLock}, and only its holder acquires the lease. During a
 * rolling update, that thread then takes the {@link FormerLock} too. The lease comes
 * first because it is renewed, whereas the former lock could expire during the wait for
 * the lease.
 */
final class LeasedLock implements DistributedLock {

	private static final Logger logger = Loggers.get(LeasedLock.class);

	private static final LogThrottle abandonedLocks = new LogThrottle(logger);

	/**
	 * How long each attempt of an unlimited wait lasts. If the store is unavailable at
	 * the end of an attempt, {@code lock()} throws.
	 */
	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private final LockName name;

	private final LockPool pool;

	private final LocalLock local = new LocalLock();

	private final @Nullable FormerLock former;

	/** The lease while the lock is held. Guarded by the local lock. */
	private @Nullable Lease lease;

	LeasedLock(LockName name, LockPool pool) {
		this.name = name;
		this.pool = pool;
		this.former = (pool.former != null) ? new FormerLock(pool.former, name.keys().get(0)) : null;
	}

	@Override
	public void lock() {
		lock(LeaseRequest.of(this.name));
	}

	@Override
	public void lock(Duration ttl) {
		lock(LeaseRequest.of(this.name).withMaxHold(ttl));
	}

	private void lock(LeaseRequest request) {
		this.local.lock();
		enter(request, AcquireStrategy.uninterruptible(() -> acquire(request)));
	}

	@Override
	public void lockInterruptibly() throws InterruptedException {
		this.local.lockInterruptibly();
		LeaseRequest request = LeaseRequest.of(this.name);
		enter(request, () -> acquire(request));
	}

	@Override
	public boolean tryLock() {
		LeaseRequest request = LeaseRequest.of(this.name);
		if (!this.local.tryLock()) {
			return false;
		}
		boolean isNested = this.lease != null;
		try {
			return enter(request, AcquireStrategy.uninterruptible(() -> attempt(request)));
		}
		catch (ConcurrentModificationException ex) {
			// A former holder gets 'false', as from Spring's own registries. The forms
			// with a time throw instead, or a loop that repeats them would never end.
			if (isNested) {
				return false;
			}
			throw ex;
		}
	}

	@Override
	public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
		return tryLock(Duration.ofNanos(unit.toNanos(time)), LeaseRequest.of(this.name));
	}

	@Override
	public boolean tryLock(Duration waitTime, Duration ttl) throws InterruptedException {
		return tryLock(waitTime, LeaseRequest.of(this.name).withMaxHold(ttl));
	}

	private boolean tryLock(Duration waitTime, LeaseRequest request) throws InterruptedException {
		// Callers that want to wait forever pass the longest possible time
		long waitNanos = ((waitTime.compareTo(LeaseRequest.MAX_DURATION) < 0) ? waitTime : LeaseRequest.MAX_DURATION)
			.toNanos();
		long start = this.pool.ticker.nanos();
		if (!this.local.tryLock(Duration.ofNanos(waitNanos))) {
			return false;
		}
		return enter(request, () -> acquire(request, left(Duration.ofNanos(waitNanos), start)));
	}

	private Duration left(Duration wait, long start) {
		return Duration.ofNanos(Math.max(0, wait.toNanos() - (this.pool.ticker.nanos() - start)));
	}

	private @Nullable Lease attempt(LeaseRequest request) throws InterruptedException {
		if (this.former == null) {
			return this.pool.manager.tryAcquire(request).orElse(null);
		}
		Lease first = LibraryRequest.run(() -> this.pool.manager.tryAcquire(LeaseRequest.of(this.name))).orElse(null);
		return (first != null && this.former.lockAfter(first, Duration.ZERO, request.maxHold())) ? first : null;
	}

	private Lease acquire(LeaseRequest request) throws InterruptedException {
		Lease acquired = null;
		while (acquired == null) {
			acquired = acquire(request, TIMEOUT);
		}
		return acquired;
	}

	private @Nullable Lease acquire(LeaseRequest request, Duration wait) throws InterruptedException {
		try {
			if (this.former == null) {
				return this.pool.manager.acquire(request.withWaitTime(wait));
			}
			long start = this.pool.ticker.nanos();
			// Without the mark, the transactions of a JDBC registry would cause a warning
			Lease first = LibraryRequest
				.run(() -> this.pool.manager.acquire(LeaseRequest.of(this.name).withWaitTime(wait)));
			return this.former.lockAfter(first, left(wait, start), request.maxHold()) ? first : null;
		}
		catch (LockNotAcquiredException ex) {
			return null;
		}
	}

	/**
	 * Acquires the lease, or checks it if this thread already has it. The thread must
	 * hold the local lock, which is unlocked again if this method fails.
	 */
	private <E extends Exception> boolean enter(LeaseRequest request, AcquireStrategy<E> acquisition) throws E {
		boolean entered = false;
		try {
			if (this.lease != null) {
				ensureHeld(this.lease);
				if (this.former != null) {
					this.former.lockAgain(request.maxHold());
				}
			}
			else {
				this.lease = keep(acquisition.acquire());
			}
			entered = this.lease != null;
		}
		finally {
			if (!entered) {
				this.local.unlock();
			}
		}
		return entered;
	}

	/** Registers a new lease with the pool, or gives it up if that fails. */
	private @Nullable Lease keep(@Nullable Lease acquired) {
		if (acquired != null) {
			try {
				this.pool.held(this);
			}
			catch (Error ex) {
				EngineLease.discard(acquired);
				this.pool.released(this);
				throw ex;
			}
		}
		return acquired;
	}

	@Override
	public void unlock() {
		Lease ending = requireOwned();
		try {
			if (this.former != null) {
				this.former.unlock();
			}
		}
		finally {
			unlock(ending);
		}
	}

	private void unlock(Lease ending) {
		if (this.local.holds() > 1) {
			this.local.unlock();
			return;
		}
		try {
			ensureHeld(ending);
			ending.close();
		}
		catch (Error ex) {
			EngineLease.discard(ending);
			throw ex;
		}
		finally {
			this.lease = null;
			this.pool.released(this);
			this.local.unlock();
		}
	}

	/**
	 * Frees the lock if the thread that holds it has ended, as no other thread could
	 * unlock it. Must not be called by two threads at a time.
	 */
	void freeIfAbandoned() {
		Thread owner = this.local.owner();
		if (owner == null || owner.isAlive()) {
			return;
		}
		Lease abandoned = this.lease;
		this.lease = null;
		this.pool.released(this);
		if (abandoned != null) {
			abandonedLocks.atWarn()
				.log("Thread {} ended without unlocking lock '{}', which is free again now. Unlock it in a finally "
						+ "block", owner.getName(), this.name);
			abandoned.release();
		}
		this.local.takeAway();
	}

	void renew(@Nullable Duration ttl) {
		if (!requireOwned().extend(ttl, null)) {
			throw new IllegalStateException("Could not renew lock '" + this.name
					+ "', because its lease was lost. Renew the lock earlier, or use no time-to-live");
		}
	}

	@Override
	public Condition newCondition() {
		throw new UnsupportedOperationException("Conditions are not supported");
	}

	private Lease requireOwned() {
		if (!this.local.isHeldByCurrentThread() || this.lease == null) {
			throw new IllegalStateException(
					"You do not own lock at '" + this.name + "'. Unlock and renew it on the thread that holds it");
		}
		return this.lease;
	}

	private void ensureHeld(Lease held) {
		try {
			held.ensureHeld();
		}
		catch (LeaseLostException ex) {
			throw new ConcurrentModificationException(
					"Lock was released in the store due to expiration. Others may have changed what '" + this.name
							+ "' protects. The cause says whether the lease was lost or its time-to-live has ended",
					ex);
		}
	}

	@Override
	public String toString() {
		return "LeasedLock[" + this.name + "]";
	}

}
