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
 * A Spring Integration {@link LockRegistry} that takes its locks from a
 * {@link LockManager}. The locks are reentrant per thread. The library renews a lock
 * until you unlock it or until its time-to-live, if it has one, is over.
 * <p>
 * A caller that waits for a lock is notified by a message, and also polls in case the
 * message is lost. You therefore do not have to choose between {@code SPIN_LOCK} and
 * {@code PUB_SUB_LOCK}, as you do with Spring Integration's own registry for Redis.
 * <p>
 * The library neither fences the transactions under these locks nor refreshes entities,
 * and logs a warning if your code can lose updates for that reason. Use
 * {@code LockTemplate} for such code.
 * <p>
 * If the lease of a lock was lost, unlocking it or locking it again throws a
 * {@link java.util.ConcurrentModificationException}. If a thread ends without unlocking,
 * the registry releases its lock within about ten seconds and logs a warning.
 * Thread-safe.
 */
public final class QuorumLockRegistry
		implements ExpirableLockRegistry<DistributedLock>, RenewableLockRegistry<DistributedLock> {

	private static final String DEFAULT_NAME = "spring-integration";

	private final String name;

	private final LockPool locks;

	/**
	 * Creates a registry whose locks have the name {@code spring-integration}.
	 * @param manager the lock manager that grants the leases
	 */
	public QuorumLockRegistry(LockManager manager) {
		this(manager, DEFAULT_NAME);
	}

	/**
	 * Creates a registry that shares its locks only with registries of the same name.
	 * @param manager the lock manager that grants the leases
	 * @param name the lock name for all locks of this registry, which differ only in
	 * their keys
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
	 * Returns the lock for a key. All callers get the same object for as long as the lock
	 * is held or referenced.
	 * <p>
	 * The methods of the lock throw {@link QuorumUnavailableException} if the store is
	 * unavailable. The methods that wait without a limit do so only after ten seconds.
	 * @param lockKey the key: a string, a {@code byte[]} or a {@code char[]}, because
	 * other instances could not compare keys of other types
	 * @return the lock
	 * @throws IllegalArgumentException if the key is of another type, is empty or blank,
	 * or is longer than {@value LockName#MAX_KEY_LENGTH} characters
	 */
	@Override
	public DistributedLock obtain(Object lockKey) {
		return lock(lockKey);
	}

	/**
	 * Replaces the time-to-live of a lock with the default, counted from this call. By
	 * default, a lock has no time-to-live and is renewed until it is unlocked, unless
	 * {@code lock.max-hold} limits it.
	 * @param lockKey the key
	 * @throws IllegalStateException if this thread does not hold the lock, or has lost it
	 */
	@Override
	public void renewLock(Object lockKey) {
		lock(lockKey).renew(null);
	}

	/**
	 * Gives a lock another time-to-live, counted from this call.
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
	 * Does nothing, because this registry does not keep unused locks.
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
