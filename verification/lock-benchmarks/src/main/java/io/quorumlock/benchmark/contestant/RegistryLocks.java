package io.quorumlock.benchmark.contestant;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;

import io.quorumlock.benchmark.library.DatabaseClients;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Setup;

import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;

/**
 * Spring Integration, after <a href=
 * "https://docs.spring.io/spring-integration/reference/jdbc/lock-registry.html">JDBC Lock
 * Registry</a> and
 * <a href="https://docs.spring.io/spring-integration/reference/redis.html">Redis
 * Support</a>. The holder renews by itself three times in a lease time, as a scheduler
 * would not tell it of a failure.
 */
record RegistryLocks(RenewableLockRegistry<?> registry, Duration lease) implements Locks {

	static Locks onDatabase(Setup setup) {
		return new RegistryLocks(new JdbcLockRegistry(DatabaseClients.lockRepository(setup.pool()), setup.lease()),
				setup.lease());
	}

	static Locks onRedis(Setup setup) {
		return new RegistryLocks(new RedisLockRegistry(setup.redis(), "registry", setup.lease()), setup.lease());
	}

	@Override
	public @Nullable Held acquire(String name) throws InterruptedException {
		Lock lock = this.registry.obtain(name);
		if (!lock.tryLock(1, TimeUnit.SECONDS)) {
			return null;
		}
		AtomicLong renewedAt = new AtomicLong(System.nanoTime());
		return new Held(0, () -> {
			if (System.nanoTime() - renewedAt.get() > this.lease.toNanos() / 3) {
				this.registry.renewLock(name);
				renewedAt.set(System.nanoTime());
			}
			return true;
		}, lock::unlock);
	}

}
