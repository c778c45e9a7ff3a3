package io.quorumlock.spring.autoconfigure.mongodb;

import java.util.List;

import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;
import io.quorumlock.spring.autoconfigure.store.UnusedStoreProbe;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that detects other instances that
 * keep their locks in the application's MongoDB while this instance keeps its locks
 * elsewhere.
 */
@AutoConfiguration
@ConditionalOnClass(name = { MongoStoreType.DRIVER, MongoStoreType.MODULE })
@ConditionalOnSetting(value = "lock.enabled", missing = true)
@EnableConfigurationProperties({ LockProperties.class, MongoLockProperties.class })
@Lazy
@Import(FormerBeanNames.class)
public final class OtherMongoAutoConfiguration {

	@Bean("io.quorumlock.lockOtherMongo")
	UnusedStoreProbe.Finder lockOtherMongo(ConfigurableListableBeanFactory beans, LockProperties properties,
			MongoLockProperties mongo, ObjectProvider<LockSettings> settings, ObjectProvider<TimeSource> time) {
		return () -> {
			List<String> nodes = properties.nodes();
			boolean votes = (nodes != null)
					? StoreTypes.load(beans.getBeanClassLoader())
						.entries(nodes)
						.stream()
						.anyMatch((entry) -> entry.text().equals(MongoStoreType.NAME))
					: beans.containsLocalBean(new MongoStoreType().beanName());
			return votes ? List.of()
					: UnusedMongoProbe.find(beans, mongo, settings.getObject(), SystemTimeSource.unlessDefined(time));
		};
	}

}
