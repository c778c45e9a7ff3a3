package io.quorumlock.verification.libraries;

import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

import io.quorumlock.LockAccess;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.lock.advice.AsyncCacheWriteWarning;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AsyncCacheWriteWarning}, with the Redis cache of Spring Data Redis 4.
 */
@Tag("gate")
class LateCacheWritesTests {

	private static RedisQuorum redis;

	private static LettuceConnectionFactory connections;

	@BeforeAll
	static void connect() {
		redis = RedisQuorum.shared(1);
		connections = new LettuceConnectionFactory(
				new RedisStandaloneConfiguration("127.0.0.1", redis.servers().get(0).port()),
				LettuceClientConfiguration.builder().commandTimeout(TestTimeouts.LIMIT).build());
		connections.start();
	}

	@AfterAll
	static void disconnect() {
		connections.destroy();
		redis.close();
	}

	@Test
	void readAndPutUnderALockAreReportedOnce() {
		assertThat(warnings(RedisCacheManager::create, (locked, balances) -> {
			locked.alone(() -> balances.put(1, balances.read(1) + 1));
			locked.alone(() -> balances.evict(1));
		})).singleElement().asString().contains("'balance'", "Balances.put(", "Balances.read(", "immediateWrites()");
	}

	@Test
	void evictionByALockedMethodIsReportedBehindATransactionAwareCache() {
		assertThat(warnings((factory) -> RedisCacheManager.builder(factory).transactionAware().build(),
				(locked, balances) -> {
					balances.lockAndEvict(1);
					locked.alone(() -> balances.read(1));
				}))
			.singleElement()
			.asString()
			.contains("Balances.lockAndEvict(");
	}

	@Test
	void immediateWritesAreNotReported() {
		assertThat(warnings((factory) -> RedisCacheManager
			.builder(RedisCacheWriter.create(factory, (writer) -> writer.immediateWrites()))
			.build(), (locked, balances) -> locked.alone(() -> balances.put(1, balances.read(1) + 1)))).isEmpty();
	}

	@Test
	void onlyImmediateWritesReachRedisBeforeTheRelease() {
		try (FaultProxy proxy = FaultProxy.start(redis.servers().get(0).port())) {
			LettuceConnectionFactory distant = new LettuceConnectionFactory(
					new RedisStandaloneConfiguration("127.0.0.1", proxy.port()),
					LettuceClientConfiguration.builder().commandTimeout(TestTimeouts.LIMIT).build());
			distant.start();
			try {
				warnings((factory) -> RedisCacheManager.create(distant), (locked, balances) -> {
					// Connects, which waits for Redis
					balances.put(7, 0);
					proxy.stall();
					locked.alone(() -> balances.put(8, 1));
					assertThat(redis.servers().get(0).execute("EXISTS balance::8")).isEqualTo(":0");
					proxy.heal();
				});
				warnings((factory) -> RedisCacheManager
					.builder(RedisCacheWriter.create(distant, (writer) -> writer.immediateWrites()))
					.build(), (locked, balances) -> {
						proxy.delay(Duration.ofMillis(100));
						locked.alone(() -> balances.put(9, 1));
						assertThat(redis.servers().get(0).execute("EXISTS balance::9")).isEqualTo(":1");
					});
			}
			finally {
				distant.destroy();
			}
		}
	}

	@Test
	void cacheOfAnotherKindIsNotReported() {
		assertThat(warnings((factory) -> new ConcurrentMapCacheManager(),
				(locked, balances) -> locked.alone(() -> balances.put(1, balances.read(1) + 1))))
			.isEmpty();
	}

	@Test
	void writesAreNotReportedIfNoSoleHolderUsesTheCachedValue() {
		assertThat(warnings(RedisCacheManager::create, (locked, balances) -> {
			locked.alone(() -> balances.put(1, balances.readRate(1)));
			balances.lockAndEvict(1);
			balances.read(1);
			balances.lockAndRead(2);
			locked.asReader(() -> balances.read(1));
			locked.withPermit(() -> balances.read(1));
		})).isEmpty();
	}

	@Test
	void readsAreNotReportedIfNoHolderWritesLate() {
		assertThat(warnings(RedisCacheManager::create, (locked, balances) -> {
			locked.alone(() -> balances.read(1));
			locked.alone(() -> balances.evictFirst(1));
			balances.put(1, 5);
		})).isEmpty();
	}

	private static List<String> warnings(Function<RedisConnectionFactory, CacheManager> caches,
			BiConsumer<Locked, Balances> calls) {
		try (Warnings warnings = new Warnings(AsyncCacheWriteWarning.class)) {
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class,
						RedisLockAutoConfiguration.class))
				.withPropertyValues(TestTimeouts.properties())
				.withPropertyValues("spring.application.name=shop", "lock.nodes=" + redis.nodes())
				.withUserConfiguration(Caching.class, Locked.class, Balances.class)
				.withBean(CacheManager.class, () -> caches.apply(connections))
				.run((context) -> calls.accept(context.getBean(Locked.class), context.getBean(Balances.class)));
			return warnings.messages();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableCaching
	static class Caching {

	}

	static class Locked {

		@DistributedLock("account")
		public void alone(Runnable work) {
			work.run();
		}

		@DistributedLock(name = "report", access = LockAccess.SHARED)
		public void asReader(Runnable work) {
			work.run();
		}

		@DistributedLock(name = "printers", permits = 2)
		public void withPermit(Runnable work) {
			work.run();
		}

	}

	static class Balances {

		@Cacheable("balance")
		public long read(int id) {
			return 0;
		}

		@Cacheable("rate")
		public long readRate(int id) {
			return 1;
		}

		@Cacheable("balance")
		@DistributedLock("account")
		public long lockAndRead(int id) {
			return 0;
		}

		@CachePut(cacheNames = "balance", key = "#p0")
		public long put(int id, long balance) {
			return balance;
		}

		@CacheEvict("balance")
		public void evict(int id) {
		}

		@CacheEvict(cacheNames = "balance", beforeInvocation = true)
		public void evictFirst(int id) {
		}

		@CacheEvict("balance")
		@DistributedLock("account")
		public void lockAndEvict(int id) {
		}

	}

}
