package io.quorumlock.spring.integration;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.time.Ticker;

import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;
import org.springframework.util.Assert;

/**
 * A {@link LockRegistry} whose locks are leases of a {@link LockManager}, reentrant per
 * thread. A lease is renewed until the lock is unlocked or its time-to-live, if it has
 * one, is over. Unlocking a lock whose lease was lost, or locking it again, throws a
 * {@link java.util.ConcurrentModificationException}. The lock of a thread that has ended
 * is unlocked within about ten seconds, with a warning. Thread-safe.
 */
public final class QuorumLockRegistry
		implements ExpirableLockRegistry<DistributedLock>, RenewableLockRegistry<DistributedLock> {

	private static final String DEFAULT_NAME = "spring-integration";

	private final String name;

	private final LockPool locks;

	/**
	 * Creates a registry whose locks have the name {@code spring-integration}.
	 * @param manager grants the leases
	 */
	public QuorumLockRegistry(LockManager manager) {
		this(manager, DEFAULT_NAME);
	}

	/**
	 * Creates a registry that shares its locks only with registries of the same name.
	 * @param manager grants the leases
	 * @param name the name of its locks; each has the key with which it is obtained
	 * @throws IllegalArgumentException if the name has an illegal character or length
	 */
	public QuorumLockRegistry(LockManager manager, String name) {
		this(manager, name, Ticker.system(), CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS));
	}

	QuorumLockRegistry(LockManager manager, String name, Ticker ticker, Executor later) {
		this.name = LockName.requireLegal("registry name", name);
		this.locks = new LockPool(manager, ticker, later);
	}

	/**
	 * Returns the lock of a key, the same for all callers as long as it is held or
	 * referred to.
	 * @param lockKey the key: a string, a {@code byte[]} or a {@code char[]}
	 * @return the lock; its methods throw {@link QuorumUnavailableException} if too few
	 * nodes answer, those that wait without limit only after ten seconds
	 * @throws IllegalArgumentException if the key is of another type, empty, blank or
	 * longer than {@value LockName#MAX_KEY_LENGTH} characters
	 */
	@Override
	public DistributedLock obtain(Object lockKey) {
		return lock(lockKey);
	}

	/**
	 * Extends a lock by its default time, counted from now: it is renewed without end,
	 * unless the lock manager limits the hold.
	 * @param lockKey the key
	 * @throws IllegalStateException if this thread does not hold the lock, or has lost it
	 */
	@Override
	public void renewLock(Object lockKey) {
		lock(lockKey).renew(null);
	}

	/**
	 * Extends a lock by a time-to-live, counted from now.
	 * @param lockKey the key
	 * @param ttl the time after which the lock is released
	 * @throws IllegalStateException if this thread does not hold the lock, or has lost it
	 * @throws IllegalArgumentException if the time-to-live is not positive or longer than
	 * 365 days
	 */
	@Override
	public void renewLock(Object lockKey, Duration ttl) {
		lock(lockKey).renew(ttl);
	}

	/**
	 * Does nothing, as unused locks are not kept.
	 * @param age not used
	 */
	@Override
	public void expireUnusedOlderThan(long age) {
	}

	private LeasedLock lock(Object lockKey) {
		return this.locks.get(LockName.of(this.name, text(lockKey)));
	}

	private static String text(Object lockKey) {
		if (lockKey instanceof byte[] bytes) {
			return LockName.keyOf(bytes);
		}
		if (lockKey instanceof char[] chars) {
			return LockName.keyOf(chars);
		}
		Assert.isInstanceOf(String.class, lockKey, "The key of a lock must be a string, a byte[] or a char[]");
		return (String) lockKey;
	}

}
