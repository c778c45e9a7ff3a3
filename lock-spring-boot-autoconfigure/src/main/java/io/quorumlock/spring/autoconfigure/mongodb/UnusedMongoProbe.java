package io.quorumlock.spring.autoconfigure.mongodb;

import java.util.List;
import java.util.concurrent.TimeUnit;

import com.mongodb.client.MongoClient;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegisteredPeers;
import io.quorumlock.records.node.RecordInstanceRegistry;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.UnusedStoreProbe;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * The application's MongoDB while it has no vote. The instance looks there for other
 * instances that keep their locks in it. It opens connections of its own only once the
 * collection has records, and never creates a collection.
 */
final class UnusedMongoProbe implements UnusedStoreProbe {

	/** Keeps a MongoDB that is down from delaying the startup for long. */
	private static final long PROBE_SECONDS = 2;

	private final ApplicationMongo own;

	private final String database;

	private final String collection;

	private final RecordStore store;

	private final RecordInstanceRegistry instances;

	private boolean isInUse;

	private boolean isOpen;

	private UnusedMongoProbe(ApplicationMongo own, String database, MongoLockProperties properties,
			LockSettings settings, Ticker ticker) {
		this.own = own;
		this.database = database;
		this.collection = properties.collection();
		this.store = MongoNodes.records(own.settings(), database, properties, settings);
		this.instances = new RecordInstanceRegistry(this.store, ticker);
	}

	/**
	 * Returns the application's MongoDB, unless it is missing or could not keep locks.
	 */
	static List<UnusedStoreProbe> find(ConfigurableListableBeanFactory beans, MongoLockProperties properties,
			LockSettings settings, Ticker ticker) {
		try {
			ApplicationMongo own = ApplicationMongo.find(beans, (name) -> UnusedStoreProbe.mayCreate(beans, name));
			String database = (properties.database() != null || own == null) ? properties.database() : own.database();
			return (own != null && database != null)
					? List.of(new UnusedMongoProbe(own, database, properties, settings, ticker)) : List.of();
		}
		catch (InvalidLockPropertyException | BeansException ex) {
			// No instance can have chosen such a MongoDB by itself. A bean that cannot be
			// created yet is created later, and reports its own failure.
			return List.of();
		}
	}

	@Override
	public String name() {
		return this.own.bean();
	}

	@Override
	public RegisteredPeers readPeers(RegisteredLockManager self, @Nullable PeerNodeSet own) {
		this.isInUse = this.isInUse || !(this.own.client() instanceof MongoClient client) || hasRecords(client);
		if (!this.isInUse) {
			return new RegisteredPeers("", List.of());
		}
		if (!this.isOpen) {
			this.store.open();
		}
		// After a failure, the store has to be opened again
		this.isOpen = false;
		RegisteredPeers peers = this.instances.readPeers(self, own);
		this.isOpen = true;
		return peers;
	}

	private boolean hasRecords(MongoClient client) {
		return client.getDatabase(this.database)
			.getCollection(this.collection)
			.withTimeout(PROBE_SECONDS, TimeUnit.SECONDS)
			.estimatedDocumentCount() > 0;
	}

	@Override
	public void leave(RegisteredLockManager self) {
		if (this.isOpen) {
			this.instances.leave(self);
		}
	}

	@Override
	public void close() {
		this.store.close();
	}

}
