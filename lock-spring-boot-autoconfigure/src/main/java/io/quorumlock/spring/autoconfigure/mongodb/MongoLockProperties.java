package io.quorumlock.spring.autoconfigure.mongodb;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;

/**
 * Configuration properties for keeping locks in MongoDB.
 *
 * @param database MongoDB database in which the locks are kept. If not set, it is the
 * database of the application, or the database of the URI in 'lock.nodes'.
 * @param collection MongoDB collection in which the locks are kept. The library also uses
 * a second collection, whose name has the suffix '_messages'. It creates both.
 */
@ConfigurationProperties("lock.mongodb")
public record MongoLockProperties(@Nullable String database, @DefaultValue("lock_records") String collection) {

	/**
	 * Treats empty values, which typically come from environment variables, as not set.
	 */
	public MongoLockProperties {
		database = StringUtils.hasText(database) ? database : null;
		collection = StringUtils.hasText(collection) ? collection : "lock_records";
	}

}
