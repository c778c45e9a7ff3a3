package io.quorumlock.benchmark.contestant;

import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Setup;
import org.redisson.Redisson;
import org.redisson.api.RFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.ReadMode;

/**
 * Redisson with its watchdog and its check of replicas, after
 * <a href="https://redisson.pro/docs/data-and-services/locks-and-synchronizers/">Locks
 * and synchronizers</a>.
 */
final class RedissonLocks implements Locks {

	private final RedissonClient client;

	private final boolean fenced;

	RedissonLocks(Setup setup, boolean fenced) {
		Config config = new Config().setLockWatchdogTimeout(setup.lease().toMillis());
		if (setup.replica() != null) {
			config.useMasterSlaveServers()
				.setMasterAddress(setup.address())
				.addSlaveAddress(setup.replica())
				.setReadMode(ReadMode.MASTER);
		}
		else {
			config.useSingleServer().setAddress(setup.address());
		}
		this.client = Redisson.create(config);
		this.fenced = fenced;
	}

	@Override
	public @Nullable Held acquire(String name) throws InterruptedException {
		if (this.fenced) {
			RFencedLock lock = this.client.getFencedLock(name);
			Long token = lock.tryLockAndGetToken(1, TimeUnit.SECONDS);
			return (token != null) ? new Held(token, lock::isHeldByCurrentThread, lock::unlock) : null;
		}
		RLock lock = this.client.getLock(name);
		return lock.tryLock(1, TimeUnit.SECONDS) ? new Held(0, lock::isHeldByCurrentThread, lock::unlock) : null;
	}

}
