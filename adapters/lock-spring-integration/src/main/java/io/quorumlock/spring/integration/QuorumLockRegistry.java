package io.quorumlock.spring.integration;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;
import org.springframework.scheduling.TaskScheduler;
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
 * {@link java.util.ConcurrentModificationException}. Only {@code tryLock()} without a
 * time returns {@code false} instead, until the thread has unlocked the lock. If a thread
 * ends without unlocking, the registry releases its lock within about ten seconds and
 * logs a warning. Thread-safe.
 */
public final class QuorumLockRegistry
		implements ExpirableLockRegistry<DistributedLock>, RenewableLockRegistry<DistributedLock>, DisposableBean {

	private static final String DEFAULT_NAME = "spring-integration";

	private static final Executor LATER = later();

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
		this(manager, name, null, Ticker.system(), LATER);
	}

	/**
	 * Creates a registry for a rolling update, which takes each lock both from this
	 * library and from the registry that the old instances use. Its locks exclude the old
	 * instances, and also the instances that later have only this library.
	 * <p>
	 * A lock takes the lease of this library first, and the former lock second. If it
	 * does not get the former lock within the wait time, it releases the lease again. The
	 * former registry gets each key as a string, and all calls that lock again, renew or
	 * expire its locks.
	 * <p>
	 * The former lock keeps its own rules. It expires after its time-to-live, and it is
	 * not freed if its thread ends without unlocking. The library logs no warnings about
	 * unprotected transactions under these locks, because it cannot tell your
	 * transactions from those of the former registry.
	 * @param manager the lock manager that grants the leases
	 * @param name the lock name for all locks of this registry, which differ only in
	 * their keys
	 * @param former the registry of the old instances. It need not be a bean, because
	 * {@link #destroy()} destroys it
	 * @throws IllegalArgumentException if the name has an illegal character or length
	 */
	public QuorumLockRegistry(LockManager manager, String name, LockRegistry<?> former) {
		this(manager, name, Objects.requireNonNull(former, "'former' must not be null"), Ticker.system(), LATER);
	}

	QuorumLockRegistry(LockManager manager, String name, @Nullable LockRegistry<?> former, Ticker ticker,
			Executor later) {
		this.name = LockName.requireLegal("registry name", name);
		this.locks = new LockPool(manager, former, ticker, later);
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
		if (this.locks.former instanceof RenewableLockRegistry<?> former) {
			former.renewLock(text(lockKey));
		}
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
		if (this.locks.former instanceof RenewableLockRegistry<?> former) {
			former.renewLock(text(lockKey), ttl);
		}
	}

	/**
	 * Passes the scheduler to the former registry, if there is one. This registry needs
	 * no scheduler to renew its own locks.
	 * @param renewalTaskScheduler the scheduler for the former registry
	 */
	@Override
	public void setRenewalTaskScheduler(TaskScheduler renewalTaskScheduler) {
		if (this.locks.former instanceof RenewableLockRegistry<?> former) {
			former.setRenewalTaskScheduler(renewalTaskScheduler);
		}
	}

	/**
	 * Removes the unused locks of the former registry, if there is one. This registry
	 * does not keep unused locks itself.
	 * @param age for how many milliseconds a lock must have been unused
	 */
	@Override
	public void expireUnusedOlderThan(long age) {
		if (this.locks.former instanceof ExpirableLockRegistry<?> former) {
			former.expireUnusedOlderThan(age);
		}
	}

	/**
	 * Destroys the former registry, if there is one.
	 * @throws Exception if the former registry fails to release its resources
	 */
	@Override
	public void destroy() throws Exception {
		if (this.locks.former instanceof DisposableBean former) {
			former.destroy();
		}
	}

	/**
	 * Returns an executor with a delay, whose thread ends when it has no task. The
	 * workers of the common pool may all wait for an abandoned lock, and the JDK's thread
	 * for delays would keep the class loader of a WAR.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	private static Executor later() {
		ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1,
				(task) -> DaemonThreads.threadWithoutContext(task, "lock-registry-timer"));
		timer.setKeepAliveTime(5, TimeUnit.SECONDS);
		timer.allowCoreThreadTimeOut(true);
		return (check) -> timer.schedule(() -> DaemonThreads.threadWithoutContext(check, "lock-registry-check").start(),
				10, TimeUnit.SECONDS);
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
