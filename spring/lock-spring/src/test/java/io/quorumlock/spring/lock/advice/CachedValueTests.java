package io.quorumlock.spring.lock.advice;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.method.InvalidAnnotationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.Advised;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheInterceptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The aspect asks the cache before it does anything else. */
class CachedValueTests {

	private final FakeLockManager locks = new FakeLockManager();

	private final CacheManager caches = new ConcurrentMapCacheManager();

	private final Prices prices = LockedProxies.of(this.locks, new Prices());

	@BeforeEach
	void addCacheAdvice() {
		CacheInterceptor advice = new CacheInterceptor();
		advice.setCacheOperationSource(new AnnotationCacheOperationSource());
		advice.setCacheManager(this.caches);
		advice.afterSingletonsInstantiated();
		((Advised) this.prices).addAdvice(advice);
	}

	@Test
	void cachedNullNeedsNoLock() {
		this.caches.getCache("prices").put("tea", null);
		assertThat(this.prices.price("tea")).isNull();
		assertThat(this.locks.requests).isEmpty();
	}

	@Test
	void invalidAnnotationFailsEachCallThatMissesTheCacheAndNoOther() {
		this.caches.getCache("prices").put("tea", "cached");
		for (int i = 0; i < 2; i++) {
			assertThat(this.prices.invalid("tea")).isEqualTo("cached");
			assertThatExceptionOfType(InvalidAnnotationException.class).isThrownBy(() -> this.prices.invalid("rum"));
		}
	}

	static class Prices {

		@Cacheable("prices")
		@DistributedLock("prices")
		public String price(String article) {
			return "computed";
		}

		@Cacheable("prices")
		@DistributedLock(name = "prices", waitTime = "soon")
		public String invalid(String article) {
			return "computed";
		}

	}

}
