package io.quorumlock.spring.autoconfigure.redis;

import java.util.Arrays;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import org.slf4j.Logger;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration that warns if Spring Boot has preferred Lettuce to the application's
 * Jedis. It applies even if locks are disabled, because the starter still brings Lettuce.
 */
@AutoConfiguration
@ConditionalOnClass(name = "redis.clients.jedis.Jedis")
@Import(FormerBeanNames.class)
public final class JedisCheckAutoConfiguration {

	private static final Logger logger = Loggers.get(JedisCheckAutoConfiguration.class);

	@Bean("io.quorumlock.lockJedisCheck")
	SmartInitializingSingleton lockJedisCheck(ConfigurableListableBeanFactory beans, Environment environment) {
		return () -> {
			if (!environment.containsProperty("spring.data.redis.client-type") && hasBootsLettuceFactory(beans)) {
				logger.warn("Spring Data Redis uses Lettuce although the application has Jedis, because Spring Boot "
						+ "prefers Lettuce, which 'lock-spring-boot-starter' includes. Settings and customizers for "
						+ "Jedis have no effect on it. Set 'spring.data.redis.client-type' to 'jedis' to keep Jedis, "
						+ "or to 'lettuce' to confirm the choice. Locks work with both values");
			}
		};
	}

	/** The property has no effect on a factory of the application or of Redisson. */
	private static boolean hasBootsLettuceFactory(ConfigurableListableBeanFactory beans) {
		// With virtual threads, the name of the bean has a suffix
		return Arrays.stream(beans.getBeanDefinitionNames())
			.filter((name) -> name.startsWith("redisConnectionFactory"))
			.map((name) -> String.valueOf(beans.getBeanDefinition(name).getFactoryBeanName()))
			.anyMatch((owner) -> owner.startsWith("org.springframework.boot.")
					&& owner.endsWith(".LettuceConnectionConfiguration"));
	}

}
