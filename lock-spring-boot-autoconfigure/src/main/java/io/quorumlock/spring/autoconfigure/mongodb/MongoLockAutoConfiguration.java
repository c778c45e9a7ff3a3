package io.quorumlock.spring.autoconfigure.mongodb;

import io.quorumlock.spring.autoconfigure.ConditionalOnStore;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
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
 * {@link EnableAutoConfiguration Auto-configuration} for MongoDB as the store. It runs
 * after the auto-configuration for databases, so that it sees the application's Redis and
 * {@code DataSource}, which take precedence.
 */
@AutoConfiguration(before = LockAutoConfiguration.class,
		beforeName = "io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration",
		afterName = { "io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration",
				"org.springframework.boot.autoconfigure.mongo.MongoAutoConfiguration",
				"org.springframework.boot.autoconfigure.mongo.MongoReactiveAutoConfiguration",
				"org.springframework.boot.mongodb.autoconfigure.MongoAutoConfiguration",
				"org.springframework.boot.mongodb.autoconfigure.MongoReactiveAutoConfiguration" })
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
