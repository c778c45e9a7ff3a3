package com.example.migrating;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;

import io.quorumlock.LockManager;
import io.quorumlock.spring.actuate.LocksEndpoint;
import io.quorumlock.spring.integration.QuorumLockRegistry;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Compares Spring Integration's registry for Redis with the adapter, for a lock of two
 * services.
 */
@RealTime
class RegistryRecipeTests extends RecipeSupport {

	@Test
	void twoServicesShareTheLock() {
		List<String> properties = List.of("lock.namespace=shop");
		ApplicationContext api = start("api", properties, DataRedis.class);
		ApplicationContext worker = start("worker", properties, DataRedis.class);
		assertThat(bothGetTheLock(before(api), before(worker))).isFalse();
		assertThat(bothGetTheLock(after(api), after(worker))).isFalse();
	}

	@Test
	void expiryBecomesTheLeaseTime() {
		Duration expireAfter = TestTimeouts.LEASE_TIME;
		ApplicationContext shop = start("shop",
				List.of("lock.lease-time=" + expireAfter, "management.endpoints.web.exposure.include=locks"),
				DataRedis.class);
		Lock original = before(shop).obtain("1");
		Lock translated = after(shop).obtain("1");
		original.lock();
		translated.lock();
		assertThat(Duration.ofMillis(redisson(shop).getBucket("shop:1").remainTimeToLive()))
			.isBetween(expireAfter.dividedBy(2), expireAfter);
		assertThat(shop.getBean(LocksEndpoint.class).locks().locks()).filteredOn((lock) -> lock.name().equals("shop"))
			.singleElement()
			.satisfies(
					(lock) -> assertThat(lock.holding().remaining()).isBetween(expireAfter.dividedBy(2), expireAfter));
		translated.unlock();
		original.unlock();
	}

	@Test
	void nameWithASlashNeedsAnotherCharacter() {
		ApplicationContext shop = start("shop", DataRedis.class);
		LockManager manager = shop.getBean(LockManager.class);
		Supplier<LockRegistry<?>> original = () -> new RedisLockRegistry(shop.getBean(RedisConnectionFactory.class),
				"shop/locks", TestTimeouts.LEASE_TIME);
		assertThat(bothGetTheLock(original.get(), original.get())).isFalse();
		assertThatIllegalArgumentException().isThrownBy(() -> new QuorumLockRegistry(manager, "shop/locks"))
			.withMessageContaining("shop/locks");
		assertThat(bothGetTheLock(new QuorumLockRegistry(manager, "shop:locks"),
				new QuorumLockRegistry(start("shop").getBean(LockManager.class), "shop:locks")))
			.isFalse();
	}

	private static LockRegistry<?> before(ApplicationContext service) {
		return new RedisLockRegistry(service.getBean(RedisConnectionFactory.class), "shop", TestTimeouts.LEASE_TIME);
	}

	private static LockRegistry<?> after(ApplicationContext service) {
		return new QuorumLockRegistry(service.getBean(LockManager.class), "shop");
	}

	private static boolean bothGetTheLock(LockRegistry<?> one, LockRegistry<?> other) {
		Lock lock = one.obtain("1");
		lock.lock();
		try {
			return other.obtain("1").tryLock();
		}
		finally {
			lock.unlock();
		}
	}

}
