package io.quorumlock.spring.autoconfigure.mongodb;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import io.quorumlock.mongodb.store.MongoRecords;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.records.RecordStoreConnector;
import io.quorumlock.spring.autoconfigure.store.StoreConnector;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Translates the properties into nodes that are MongoDB servers or replica sets. */
final class MongoNodes {

	private static final String DATABASE = "lock.mongodb.database";

	private final MongoLockProperties properties;

	private final LockSettings settings;

	private final Map<String, RecordStore> stores = new LinkedHashMap<>();

	private final StringBuilder remarks = new StringBuilder();

	private MongoNodes(MongoLockProperties properties, LockSettings settings) {
		this.properties = properties;
		this.settings = settings;
	}

	/**
	 * Returns the nodes for the given entries of {@code lock.nodes}, or the node for the
	 * application's MongoDB if there are no entries.
	 */
	static StoreConnector of(List<StoreTypes.Entry> entries, ConfigurableListableBeanFactory beans,
			MongoLockProperties properties, LockSettings settings) {
		MongoNodes nodes = new MongoNodes(properties, settings);
		if (entries.isEmpty()) {
			nodes.addOwn("lock.nodes", beans);
		}
		for (StoreTypes.Entry entry : entries) {
			if (entry.text().equals(MongoStoreType.NAME)) {
				nodes.addOwn(entry.property(), beans);
			}
			else {
				nodes.addUri(entry);
			}
		}
		return new RecordStoreConnector(nodes.stores, settings, nodes.remarks.toString());
	}

	private void addOwn(String property, ConfigurableListableBeanFactory beans) {
		ApplicationMongo own = ApplicationMongo.find(beans, (name) -> true);
		if (own == null) {
			throw new InvalidLockPropertyException(property, MongoStoreType.NAME, "the application has no MongoClient",
					"Add Spring Boot's starter for MongoDB, or list a URI such as 'mongodb://host/database' instead");
		}
		add(property, MongoStoreType.NAME, own.settings(), own.database());
	}

	private void addUri(StoreTypes.Entry entry) {
		ConnectionString uri;
		MongoClientSettings client;
		try {
			uri = new ConnectionString(entry.text());
			client = MongoClientSettings.builder().applyConnectionString(uri).build();
		}
		catch (RuntimeException ex) {
			// The driver's message is left out, because it may quote the password
			throw new InvalidLockPropertyException(entry.property(), entry.text().replaceFirst("(?s)//.*", "//******"),
					"the MongoDB driver does not accept that URI",
					"Write it as 'mongodb://[user:password@]host1[:port][,host2]/database[?options]', and "
							+ "percent-encode special characters in the password. With 'mongodb+srv', also check that "
							+ "the DNS records of the host can be resolved");
		}
		add(entry.property(), MongoStoreType.NAME + ":" + ApplicationMongo.hosts(client).get(0), client,
				uri.getDatabase());
	}

	private void add(String property, String name, MongoClientSettings client, @Nullable String usual) {
		String hosts = String.join(",", ApplicationMongo.hosts(client));
		String database = (this.properties.database() != null) ? this.properties.database() : usual;
		if (database == null) {
			throw InvalidLockPropertyException.notSet(DATABASE, "no database is known for the MongoDB on " + hosts,
					"Set it to the database in which the locks are to be kept");
		}
		if (this.stores.putIfAbsent(name, records(client, database, this.properties, this.settings)) != null) {
			throw new InvalidLockPropertyException(property, name, "that MongoDB is listed twice",
					"List a replica set once, with all its members in one URI");
		}
		this.remarks
			.append(". The collection is '%s.%s' on %s".formatted(database, this.properties.collection(), hosts));
	}

	/** Returns an unopened store, after checking the names. */
	static RecordStore records(MongoClientSettings client, String database, MongoLockProperties properties,
			LockSettings settings) {
		String collection = properties.collection();
		if (collection.contains("$") || collection.startsWith("system.")) {
			throw new InvalidLockPropertyException("lock.mongodb.collection", collection,
					"MongoDB reserves names that contain '$' or begin with 'system.'",
					"Write a name such as 'lock_records'");
		}
		Duration timeout = RecordStoreConnector.timeout(settings);
		try {
			return new MongoRecords(client, database, collection, timeout);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidLockPropertyException(DATABASE, database,
					"locks cannot be kept in a database of that name",
					"Write a name without dots, slashes, quotes and blanks, other than 'local'");
		}
	}

}
