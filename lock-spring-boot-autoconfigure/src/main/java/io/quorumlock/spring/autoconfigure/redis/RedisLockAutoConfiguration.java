package io.quorumlock.spring.autoconfigure.redis;

import java.util.List;
import java.util.function.Supplier;

import io.lettuce.core.RedisClient;
import io.quorumlock.redis.client.RedisNodes;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.StoreChoiceAutoConfiguration;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.ConditionalOnStore;
import io.quorumlock.spring.autoconfigure.store.NoStore;
import io.quorumlock.spring.autoconfigure.store.NoStorePolicy;
import io.quorumlock.spring.autoconfigure.store.StoreConnector;
import io.quorumlock.spring.boot.MovedType;
import io.quorumlock.spring.time.CallbackThreads;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for Redis as the store. Its beans
 * are lazy, so it connects only when a lock manager needs the store. Redis is the
 * fallback, so it comes last and sees whether any other store has been defined.
 */
@AutoConfiguration(after = StoreChoiceAutoConfiguration.class, before = LockAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass({ RedisClient.class, RedisNodes.class })
@ConditionalOnStore(RedisStoreType.class)
@EnableConfigurationProperties({ LockProperties.class, RedisLockProperties.class })
@Lazy
@Import(FormerBeanNames.class)
public final class RedisLockAutoConfiguration {

	/**
	 * The details of an application in which no servers were found. That is not known
	 * before its beans are created, because the servers may be listed late or come from a
	 * parent context.
	 */
	private static final LockConnectionDetails NO_SERVERS = List::of;

	@Bean("io.quorumlock.lockConnectionDetails")
	@ConditionalOnMissingBean
	LockConnectionDetails lockConnectionDetails(LockProperties properties, RedisLockProperties redis,
			ObjectProvider<LockNodeConnectionDetails> services, ObjectProvider<SslBundles> bundles) {
		return details(properties, redis, services, bundles, () -> null);
	}

	@Bean("io.quorumlock.lockRedisNodes")
	StoreConnector lockRedisNodes(LockConnectionDetails details, RedisLockProperties redis, LockSettings settings,
			CallbackThreads callbacks, ObjectProvider<LockCredentialsProvider> credentials,
			ConfigurableListableBeanFactory beans) {
		if (details == NO_SERVERS) {
			return NoStore.notFound(null, NoStorePolicy.advice());
		}
		LockCredentialsProvider provider = credentials.getIfAvailable();
		ClientSettings client = RedisStoreConnector.isOfApplication(details) ? ApplicationFactory.settingsFor(details,
				beans, callbacks.executor(), SystemTimeSource.unlessDefined(beans.getBeanProvider(TimeSource.class)))
				: ClientSettings.NONE;
		return new RedisStoreConnector(details, redis, settings,
				(provider != null) ? new NodeCredentials(provider, callbacks.executor()) : null, client);
	}

	private static LockConnectionDetails details(LockProperties properties, RedisLockProperties redis,
			ObjectProvider<LockNodeConnectionDetails> services, ObjectProvider<SslBundles> bundles,
			Supplier<@Nullable LockConnectionDetails> application) {
		List<LockNodeConnectionDetails> started = services.orderedStream().toList();
		if (!started.isEmpty()) {
			return new ServicesLockConnectionDetails(started);
		}
		if (properties.nodes() != null) {
			return new PropertiesLockConnectionDetails(properties.nodes(),
					new NodeDefaults(redis, bundles.getIfAvailable()));
		}
		NodeDefaults.requireNone(redis);
		LockConnectionDetails details = application.get();
		return (details != null) ? details : NO_SERVERS;
	}

	/**
	 * Falls back to the application's Redis if no servers are configured for locks.
	 * Spring processes nested classes first, so this bean takes precedence over the bean
	 * of the same name in the enclosing class.
	 */
	@Configuration(proxyBeanMethods = false)
	@Lazy
	@ConditionalOnClass(RedisConnectionFactory.class)
	static class DataRedisConfiguration {

		@Bean("io.quorumlock.lockConnectionDetails")
		@ConditionalOnMissingBean
		LockConnectionDetails lockConnectionDetails(LockProperties properties, RedisLockProperties redis,
				ObjectProvider<LockNodeConnectionDetails> services, ObjectProvider<SslBundles> bundles,
				ConfigurableListableBeanFactory beans, ObjectProvider<RedisConnectionFactory> factories,
				ObjectProvider<CallbackThreads> callbacks, Environment environment) {
			LockConnectionDetails chosen = details(properties, redis, services, bundles, () -> {
				Object details = MovedType.REDIS_CONNECTION_DETAILS.find(beans.getBeanClassLoader())
					.map((type) -> beans.getBeanProvider(type).getIfAvailable())
					.orElse(null);
				return (details != null) ? FactoryConnectionDetails.choose(
						new DataRedisLockConnectionDetails(details, environment, redis.allowFailover()), factories,
						redis.allowFailover(), (task) -> callbacks.getObject().executor().execute(task)) : null;
			});
			if (chosen instanceof DataRedisLockConnectionDetails) {
				RedissonServerCheck.check(chosen, factories.stream(), beans, environment);
			}
			return chosen;
		}

	}

}
