package io.quorumlock.benchmark.library;

import java.nio.charset.StandardCharsets;
import java.time.Duration;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.support.CloseableClient;
import io.etcd.jetcd.support.Observers;
import io.quorumlock.etcd.EtcdLocks;
import io.quorumlock.mongodb.MongoLocks;
import net.javacrumbs.shedlock.provider.mongo.MongoLockProvider;
import org.bson.Document;

/** Libraries that keep their locks in MongoDB or in etcd. */
public final class RecordClients {

	/** The database in which all contestants keep their locks. */
	public static final String DATABASE = "locks";

	private static final Duration LEASE = Duration.ofSeconds(30);

	private RecordClients() {
	}

	static LockClient quorumLockOnMongoDb(String uri) {
		return new QuorumLockClient(MongoLocks.connect("benchmark", uri));
	}

	static LockClient quorumLockOnEtcd(String uri) {
		return new QuorumLockClient(EtcdLocks.connect("benchmark", uri));
	}

	static LockClient shedLock(String uri) {
		MongoClient client = MongoClients.create(uri);
		return new ShedLockClient(shedLockProvider(client), client::close);
	}

	/** Returns ShedLock's provider with the write concern that this library uses. */
	public static MongoLockProvider shedLockProvider(MongoClient client) {
		boolean isReplicaSet = client.getDatabase("admin").runCommand(new Document("hello", 1)).containsKey("setName");
		WriteConcern members = isReplicaSet ? WriteConcern.MAJORITY : WriteConcern.W1;
		return new MongoLockProvider(
				client.getDatabase(DATABASE).getCollection("shedLock").withWriteConcern(members.withJournal(true)));
	}

	/**
	 * Connects to etcd's lock service. All locks share one lease, so an acquisition and a
	 * release are one request each.
	 */
	static LockClient jetcd(String uri) {
		Client client = Client.builder().endpoints(uri).build();
		long lease = client.getLeaseClient().grant(LEASE.toSeconds()).join().getID();
		CloseableClient renewal = client.getLeaseClient().keepAlive(lease, Observers.observer((response) -> {
		}));
		return new LockClient() {

			@Override
			public Runnable acquire(String name) {
				ByteSequence key = client.getLockClient()
					.lock(ByteSequence.from(name, StandardCharsets.UTF_8), lease)
					.join()
					.getKey();
				return () -> client.getLockClient().unlock(key).join();
			}

			@Override
			public void close() {
				renewal.close();
				client.close();
			}

		};
	}

}
