package io.quorumlock.spring.autoconfigure.redis;

import io.quorumlock.redis.client.RedisNodes;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.store.UnusedStoreProbe;
import io.quorumlock.spring.boot.BeanNames;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Auto-configuration that detects other instances that keep their locks in one of the
 * application's Redis servers, while this instance keeps its locks elsewhere.
 */
@AutoConfiguration
@ConditionalOnClass({ RedisConnectionFactory.class, RedisNodes.class })
@ConditionalOnSetting(value = "lock.enabled", missing = true)
@Lazy
@Import(FormerBeanNames.class)
public final class OtherRedisAutoConfiguration {

	@Bean("io.quorumlock.lockOtherRedisServers")
	UnusedStoreProbe.Finder lockOtherRedisServers(ConfigurableListableBeanFactory beans) {
		return () -> UnusedStoreProbe.beans(beans, RedisConnectionFactory.class)
			.entrySet()
			.stream()
			.filter((bean) -> !(BeanNames.singleton(beans,
					"io.quorumlock.lockRedisNodes") instanceof RedisStoreConnector own
					&& own.replacesSearchOf(bean.getValue())))
			.<UnusedStoreProbe>map((bean) -> new UnusedRedisProbe(bean.getKey(), bean.getValue()))
			.toList();
	}

}
