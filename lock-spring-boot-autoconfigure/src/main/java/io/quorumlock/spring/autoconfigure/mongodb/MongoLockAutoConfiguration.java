package io.quorumlock.spring.autoconfigure.mongodb;

import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.StoreChoiceAutoConfiguration;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.ConditionalOnStore;
import io.quorumlock.spring.autoconfigure.store.NoStore;
import io.quorumlock.spring.autoconfigure.store.StoreConnector;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for MongoDB as the store.
 * <p>
 * It keeps the place between the database and Redis that it has in version 0.4. An
 * application that orders its own auto-configuration after one of the three could
 * otherwise get another store. A new store needs no such place.
 */
@AutoConfiguration(after = StoreChoiceAutoConfiguration.class, before = LockAutoConfiguration.class,
		afterName = "io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration",
		beforeName = "io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration")
@ConditionalOnStore(MongoStoreType.class)
@EnableConfigurationProperties({ LockProperties.class, MongoLockProperties.class })
@Lazy
@Import(FormerBeanNames.class)
public final class MongoLockAutoConfiguration {

	@Bean("io.quorumlock.lockMongoNodes")
	StoreConnector lockMongoNodes(ConfigurableListableBeanFactory beans, LockProperties properties,
			MongoLockProperties mongo, LockSettings settings) {
		ClassLoader loader = beans.getBeanClassLoader();
		NoStore none = MongoStoreType.ifClassIsMissing(loader, properties.nodes() != null);
		if (none != null) {
			return none;
		}
		return MongoNodes.of(StoreTypes.load(loader).entries(properties.nodes(), MongoStoreType.class), beans, mongo,
				settings);
	}

}
