package io.quorumlock.mongodb;

import java.time.Duration;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import io.quorumlock.assembly.LockAssembly;
import io.quorumlock.mongodb.store.MongoRecords;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordLockManagerFactory;

/**
 * Connects a lock manager to MongoDB, without Spring. It needs the driver
 * {@code org.mongodb:mongodb-driver-sync}. For example, to let one process at a time send
 * invoices:
 *
 * <pre class="code">
 * try (QuorumLockManager locks = MongoLocks.connect("billing", "mongodb://db/shop")) {
 *     int sent = locks.execute(LeaseRequest.of("invoices"), (lease) -&gt; sendInvoices());
 * }</pre>
 * <p>
 * Connect once, share the lock manager between all threads, and close it when the program
 * ends. The URI must name a database. A second {@code connect} method takes
 * {@link MongoClientSettings}, for example with an {@code SSLContext}.
 *
 * @since 0.4.0
 */
public final class MongoLocks {

	private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(10);

	private MongoLocks() {
	}

	/**
	 * Connects with the default settings. A server that does not answer is tried again in
	 * the background.
	 * @param namespace the same for all instances of an application
	 * @param uri a connection string that names a database
	 * @return a lock manager, which closes its connections when it is closed
	 * @throws IllegalArgumentException if the URI is malformed or names no database
	 */
	public static QuorumLockManager connect(String namespace, String uri) {
		ConnectionString parsed = parse(uri);
		String database = parsed.getDatabase();
		if (database == null) {
			throw new IllegalArgumentException("The MongoDB URI must name a database, as in 'mongodb://host/shop'");
		}
		return connect(settings(namespace, LockAssembly.randomInstanceId()),
				MongoClientSettings.builder().applyConnectionString(parsed).build(), database,
				MongoRecords.DEFAULT_COLLECTION);
	}

	private static ConnectionString parse(String uri) {
		try {
			return new ConnectionString(uri);
		}
		catch (IllegalArgumentException ex) {
			// The driver's message may repeat a part of the password
			throw new IllegalArgumentException("The MongoDB URI is malformed. It must look like "
					+ "'mongodb://user:password@host/shop', with special characters in the login percent-encoded");
		}
	}

	/**
	 * Connects with the given settings.
	 * @param settings the settings of the engine
	 * @param clientSettings the settings from which the lock manager takes the addresses,
	 * the credentials and TLS for a client of its own
	 * @param database the database for the locks
	 * @param collection the collection for the locks, usually {@code lock_records}
	 * @return a lock manager, which closes its connections when it is closed
	 */
	public static QuorumLockManager connect(QuorumSettings settings, MongoClientSettings clientSettings,
			String database, String collection) {
		Duration timeout = (settings.storeTimeout().compareTo(SHORTEST_TIMEOUT) > 0) ? settings.storeTimeout()
				: SHORTEST_TIMEOUT;
		return RecordLockManagerFactory.connect("mongodb",
				new MongoRecords(clientSettings, database, collection, timeout), settings,
				RecordNodeSettings.defaults());
	}

	/**
	 * Returns the default settings of an engine on MongoDB, which waits longer for an
	 * answer than on Redis.
	 * @param namespace the same for all instances of an application
	 * @param instanceId the public id of this instance
	 * @return the settings
	 */
	public static QuorumSettings settings(String namespace, String instanceId) {
		return LockAssembly.defaultsOnDisk(namespace, instanceId);
	}

}
