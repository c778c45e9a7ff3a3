package io.quorumlock.spring.autoconfigure;

import io.quorumlock.spring.autoconfigure.store.StoreReason;
import io.quorumlock.spring.boot.BootVersion;

import org.springframework.boot.autoconfigure.AutoConfiguration;

/**
 * Marks the point among the auto-configurations at which the store can be chosen, because
 * all beans that give a {@link StoreReason} are defined. The auto-configuration of each
 * store runs after this point, so that all of them arrive at the same choice.
 */
@AutoConfiguration(afterName = { BootVersion.REDIS_3, BootVersion.REDIS_4,
		"org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
		"org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
		"org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
		"org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
		"org.springframework.boot.autoconfigure.mongo.MongoAutoConfiguration",
		"org.springframework.boot.autoconfigure.mongo.MongoReactiveAutoConfiguration",
		"org.springframework.boot.mongodb.autoconfigure.MongoAutoConfiguration",
		"org.springframework.boot.mongodb.autoconfigure.MongoReactiveAutoConfiguration" })
public final class StoreChoiceAutoConfiguration {

}
