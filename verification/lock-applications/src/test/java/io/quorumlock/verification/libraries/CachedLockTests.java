package io.quorumlock.verification.libraries;

import java.util.function.BiConsumer;

import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.fake.FakeLockManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for methods that are cached as well as locked.
 */
class CachedLockTests {

	private static final LockName PRICES = LockName.of("prices");

	@ParameterizedTest
	@ValueSource(strings = { "", "lock.mode=observe", "spring.aop.proxy-target-class=false" })
	void cachedValueNeedsNoLock(String property) {
		run(property, (locks, prices) -> {
			assertThat(prices.price("tea")).isEqualTo("tea 1");
			assertThat(locks.leases).hasSize(1);
			locks.heldElsewhere(PRICES);
			assertThat(prices.price("tea")).isEqualTo("tea 1");
			assertThat(locks.requests).hasSize(1);
		});
	}

	@Test
	void valueThatIsNotCachedNeedsTheLock() {
		run("", (locks, prices) -> {
			locks.heldElsewhere(PRICES);
			assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> prices.price("tea"));
			assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> prices.synchronizedPrice("tea"));
		});
	}

	@Test
	void valueIsComputedOnceUnderTheLock() {
		run("", (locks, prices) -> {
			assertThat(prices.synchronizedPrice("tea")).isEqualTo("tea 1");
			assertThat(prices.synchronizedPrice("tea")).isEqualTo("tea 1");
			assertThat(locks.leases).hasSize(1);
		});
	}

	@Test
	void whatIsSkippedIsNotCached() {
		run("", (locks, prices) -> {
			FakeLease others = locks.heldElsewhere(PRICES);
			assertThat(prices.priceOrNothing("tea")).isNull();
			others.close();
			assertThat(prices.priceOrNothing("tea")).isEqualTo("tea 1");
		});
	}

	@Test
	void failureIsThatOfTheMethod() {
		run("", (locks, prices) -> assertThatIllegalStateException().isThrownBy(() -> prices.price("none"))
			.withMessage("no price"));
	}

	@Test
	void whatChangesTheCacheNeedsTheLock() {
		run("", (locks, prices) -> {
			prices.price("tea");
			locks.heldElsewhere(PRICES);
			assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> prices.forget("tea"));
			assertThat(prices.price("tea")).isEqualTo("tea 1");
		});
	}

	private static void run(String property, BiConsumer<FakeLockManager, Prices> test) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class))
			.withPropertyValues(property.isEmpty() ? new String[0] : new String[] { property })
			.withBean(FakeLockManager.class)
			.withBean(FakeLeaderElection.class)
			.withUserConfiguration(Application.class)
			.run((context) -> test.accept(context.getBean(FakeLockManager.class), context.getBean(Prices.class)));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableCaching
	static class Application {

		@Bean
		CacheManager cacheManager() {
			return new ConcurrentMapCacheManager();
		}

		@Bean
		Prices prices() {
			return new RemotePrices();
		}

	}

	interface Prices {

		String price(String article);

		String synchronizedPrice(String article);

		String priceOrNothing(String article);

		void forget(String article);

	}

	static class RemotePrices implements Prices {

		private int calls;

		@Override
		@Cacheable("prices")
		@DistributedLock("prices")
		public String price(String article) {
			if (article.equals("none")) {
				throw new IllegalStateException("no price");
			}
			return article + " " + ++this.calls;
		}

		@Override
		@Cacheable(cacheNames = "prices", sync = true)
		@DistributedLock("prices")
		public String synchronizedPrice(String article) {
			return price(article);
		}

		@Override
		@Cacheable("prices")
		@DistributedLock(name = "prices", onContention = OnContention.SKIP)
		public String priceOrNothing(String article) {
			return price(article);
		}

		@Override
		@CacheEvict("prices")
		@DistributedLock("prices")
		public void forget(String article) {
		}

	}

}
