package io.quorumlock.spring.autoconfigure.mongodb;

import io.quorumlock.spring.autoconfigure.ConditionalOnStore;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.StoreChoiceAutoConfiguration;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.Store;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for MongoDB as the store.
 */
@AutoConfiguration(after = StoreChoiceAutoConfiguration.class, before = LockAutoConfiguration.class)
@ConditionalOnStore(MongoStoreType.class)
@EnableConfigurationProperties({ LockProperties.class, MongoLockProperties.class })
@Lazy
public final class MongoLockAutoConfiguration {

	@Bean
	Store lockMongoNodes(ConfigurableListableBeanFactory beans, LockProperties properties, MongoLockProperties mongo,
			LockSettings settings) {
		ClassLoader loader = beans.getBeanClassLoader();
		MongoStoreType.requireClasses(loader, properties.nodes() != null);
		return MongoNodes.of(StoreTypes.load(loader).entries(properties.nodes(), MongoStoreType.class), beans, mongo,
				settings);
	}

}
