package io.quorumlock.spring.integration;

import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import io.quorumlock.Lease;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * The lock that the old instances take for a key during a rolling update. Only the holder
 * of the key's {@link LocalLock} may use this object.
 */
final class FormerLock {

	private final LockRegistry<?> registry;

	private final String key;

	/** The lock that was taken last. */
	private @Nullable Lock taken;

	FormerLock(LockRegistry<?> registry, String key) {
		this.registry = registry;
		this.key = key;
	}

	/**
	 * Takes the former lock in addition to a lease. The time-to-live of both begins when
	 * both are held.
	 * @return whether both are held. Otherwise, and after an exception, neither is held
	 */
	boolean lockAfter(Lease lease, Duration wait, @Nullable Duration ttl) throws InterruptedException {
		boolean hasBoth = false;
		try {
			// A registry may evict a lock that is not held, so each attempt obtains it
			Lock lock = this.registry.obtain(this.key);
			if (tryLock(lock, wait, ttl)) {
				this.taken = lock;
				// The lease may have been lost during the wait
				hasBoth = lease.extend(ttl, null);
				if (!hasBoth) {
					lock.unlock();
				}
			}
			return hasBoth;
		}
		finally {
			if (!hasBoth) {
				lease.close();
			}
		}
	}

	/**
	 * Takes the lock once more. That renews it, which is how a leader initiator keeps its
	 * lock from expiring.
	 */
	void lockAgain(@Nullable Duration ttl) {
		Lock lock = Objects.requireNonNull(this.taken);
		AcquireStrategy.uninterruptible(() -> {
			if (!tryLock(lock, Duration.ZERO, ttl)) {
				// After 'false', a leader initiator would not unlock, and keep the lease
				throw new ConcurrentModificationException(
						"Lock was released in the store due to expiration. An old " + "instance has taken '" + this.key
								+ "' from the former registry. Give that registry a " + "longer time-to-live");
			}
			return null;
		}).acquire();
	}

	void unlock() {
		Objects.requireNonNull(this.taken).unlock();
	}

	private static boolean tryLock(Lock lock, Duration wait, @Nullable Duration ttl) throws InterruptedException {
		try {
			if (ttl != null && lock instanceof DistributedLock expiring) {
				return Waits.call(() -> expiring.tryLock(wait, ttl));
			}
			return Waits.call(() -> lock.tryLock(wait.toMillis(), TimeUnit.MILLISECONDS));
		}
		catch (RuntimeException ex) {
			// The registries for JDBC and Redis wrap an interruption of their wait
			if (ex.getCause() instanceof InterruptedException interruption) {
				Thread.interrupted();
				throw interruption;
			}
			throw ex;
		}
	}

}
