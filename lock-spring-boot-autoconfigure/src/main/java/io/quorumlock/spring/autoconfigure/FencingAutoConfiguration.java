package io.quorumlock.spring.autoconfigure;

import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.boot.BootVersion;
import io.quorumlock.spring.fencing.FencedRedis;
import io.quorumlock.spring.fencing.FencingTokenExchangeFilter;
import io.quorumlock.spring.fencing.FencingTokenInterceptor;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for using fencing tokens outside of
 * transactions. It applies even if locks are disabled, because the application may inject
 * these beans.
 */
@AutoConfiguration(after = LockAutoConfiguration.class, afterName = { BootVersion.REDIS_3, BootVersion.REDIS_4 })
@Lazy
@Import(FormerBeanNames.class)
public final class FencingAutoConfiguration {

	/** Sends fencing tokens with the requests of blocking HTTP clients. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ClientHttpRequestInterceptor.class)
	static class FencedRequestConfiguration {

		@Bean("io.quorumlock.fencingTokenInterceptor")
		@ConditionalOnMissingBean
		FencingTokenInterceptor fencingTokenInterceptor(ObjectProvider<QuorumLockManager> manager) {
			return new FencingTokenInterceptor((lock) -> manager.getObject().engine().settings().fullNames(lock));
		}

	}

	/** Sends fencing tokens with the requests of a {@code WebClient}. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ExchangeFilterFunction.class)
	static class FencedExchangeConfiguration {

		@Bean("io.quorumlock.fencingTokenExchangeFilter")
		@ConditionalOnMissingBean
		FencingTokenExchangeFilter fencingTokenExchangeFilter(FencingTokenInterceptor tokens) {
			return new FencingTokenExchangeFilter(tokens);
		}

	}

	/** Protects values in Redis with fencing tokens. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(StringRedisTemplate.class)
	static class FencedRedisConfiguration {

		@Bean("io.quorumlock.fencedRedis")
		@ConditionalOnBean(StringRedisTemplate.class)
		@ConditionalOnMissingBean
		FencedRedis fencedRedis(StringRedisTemplate redis, ObjectProvider<TimeSource> time) {
			return new FencedRedis(redis, SystemTimeSource.unlessDefined(time));
		}

	}

}
