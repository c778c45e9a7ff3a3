package io.quorumlock.mongodb.store;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import com.mongodb.MongoClientSettings;
import com.mongodb.ServerAddress;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import com.mongodb.connection.ClusterConnectionMode;
import com.mongodb.connection.ClusterDescription;
import com.mongodb.connection.ServerDescription;
import com.mongodb.connection.TopologyVersion;
import com.mongodb.event.ClusterDescriptionChangedEvent;
import com.mongodb.event.ClusterListener;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.records.node.RecordStore.Clock;
import io.quorumlock.records.node.RecordStoreException;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.TracingSuppression;
import io.quorumlock.time.Waits;
import org.bson.BsonDateTime;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonObjectId;

/**
 * The dedicated client, which only locks use, so that a full pool of the application
 * cannot delay a renewal. It also tells what the driver knows about the servers.
 * Thread-safe.
 */
final class DedicatedClient {

	/** The wire version of MongoDB 4.4, whose {@code find} can return the time. */
	private static final int OLDEST_WIRE_VERSION = 9;

	/** The wire version of MongoDB 6.0, whose writes can name a collection's UUID. */
	private static final int UUID_WIRE_VERSION = 17;

	private static final long CLOSE_MILLIS = 1000;

	/** Opens as soon as a server has answered, or all servers have failed. */
	private final CountDownLatch firstContact = new CountDownLatch(1);

	private final MongoClient client;

	private final MongoDatabase database;

	private final ForeignReplicaSets otherSets;

	private final MongoFailures failures;

	private volatile boolean closed;

	DedicatedClient(MongoClientSettings settings, String database) {
		this.otherSets = new ForeignReplicaSets(settings.getClusterSettings(), this.firstContact::countDown);
		this.client = MongoClients.create(MongoClientSettings.builder(settings)
			.applyToServerSettings((server) -> server.addServerListener(this.otherSets))
			.applyToClusterSettings((cluster) -> cluster.addClusterListener(new FirstContact(this.firstContact)))
			.build());
		this.database = this.client.getDatabase(database);
		this.failures = new MongoFailures(settings, database, this.otherSets);
	}

	MongoClient driver() {
		return this.client;
	}

	MongoDatabase database() {
		return this.database;
	}

	boolean isClosed() {
		return this.closed;
	}

	/** Sends requests, and turns their failure into one that can be shown. */
	<T> T call(Supplier<T> requests) {
		try {
			return requests.get();
		}
		catch (RecordStoreException ex) {
			throw ex;
		}
		catch (RuntimeException ex) {
			NodeProblem problem = this.closed ? MongoFailures.CLOSED
					: this.failures.problem(ex, this.client.getClusterDescription());
			throw new RecordStoreException(problem, ex);
		}
	}

	/**
	 * Fails as soon as the first attempt to reach each server has failed. The driver
	 * would try again until the timeout, which would delay the report of a wrong address.
	 */
	void awaitFirstContact(Duration timeout) {
		try {
			if (!Waits.call(() -> this.firstContact.await(timeout.toMillis(), TimeUnit.MILLISECONDS))
					|| this.otherSets.includesAll() || allHaveFailed(this.client.getClusterDescription())) {
				throw MongoFailures.exception(this.failures.withoutPrimary(this.client.getClusterDescription()));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw MongoFailures.exception(MongoFailures.CLOSED);
		}
	}

	private static boolean allHaveFailed(ClusterDescription cluster) {
		List<ServerDescription> servers = cluster.getServerDescriptions();
		return !servers.isEmpty() && servers.stream().allMatch((server) -> server.getException() != null);
	}

	/** Waits for a primary or a router, logs in, and checks that it is fit for locks. */
	MongoTopology checkServer() {
		if (this.client.getClusterDescription().getConnectionMode() == ClusterConnectionMode.LOAD_BALANCED) {
			throw MongoFailures.exception(MongoFailures.LOAD_BALANCED);
		}
		this.database.runCommand(new BsonDocument("ping", new BsonInt32(1)));
		ClusterDescription cluster = this.client.getClusterDescription();
		List<ServerDescription> servers = cluster.getServerDescriptions();
		ServerDescription primary = servers.stream().filter(ServerDescription::isPrimary).findFirst().orElse(null);
		if (primary == null) {
			boolean isDirect = cluster.getConnectionMode() == ClusterConnectionMode.SINGLE && servers.get(0).isOk();
			throw MongoFailures.exception(isDirect ? MongoFailures.SECONDARY : this.failures.withoutPrimary(cluster));
		}
		if (primary.getMaxWireVersion() < OLDEST_WIRE_VERSION) {
			throw MongoFailures.exception(MongoFailures.TOO_OLD);
		}
		if (primary.isShardRouter()) {
			// Fails for the gateway of a product that only imitates MongoDB
			clockOfRouter();
			return MongoTopology.SHARDED_CLUSTER;
		}
		return primary.isReplicaSetMember() ? MongoTopology.REPLICA_SET : MongoTopology.SINGLE_SERVER;
	}

	/** Returns whether the primary, or each router, is MongoDB 6.0 or later. */
	boolean checksCollectionUuid() {
		return this.client.getClusterDescription()
			.getServerDescriptions()
			.stream()
			.filter(ServerDescription::isPrimary)
			.mapToInt(ServerDescription::getMaxWireVersion)
			.min()
			.orElse(0) >= UUID_WIRE_VERSION;
	}

	/**
	 * Returns the ID of a server's process, which is the same under each of its addresses
	 * and changes with a restart. It is empty if the server is not known as the primary
	 * or as a router.
	 */
	String processOfPrimary(ServerAddress address) {
		for (ServerDescription server : this.client.getClusterDescription().getServerDescriptions()) {
			TopologyVersion version = server.getTopologyVersion();
			if (version != null && server.isPrimary() && server.getAddress().equals(address)) {
				return version.getProcessId().toHexString();
			}
		}
		return "";
	}

	/** Returns whether the primary names no process, which MongoDB itself always does. */
	boolean lacksTopologyVersion() {
		return this.client.getClusterDescription()
			.getServerDescriptions()
			.stream()
			.anyMatch((server) -> server.isPrimary() && server.getTopologyVersion() == null);
	}

	/** Asks any of the routers for its time, which is named after its process. */
	Clock clockOfRouter() {
		BsonDocument hello = this.database.runCommand(new BsonDocument("hello", new BsonInt32(1)), BsonDocument.class);
		if (!(hello.get("topologyVersion") instanceof BsonDocument version
				&& version.get("processId") instanceof BsonObjectId process)) {
			throw MongoFailures.exception(MongoFailures.imitatedRouter("topologyVersion"));
		}
		if (!(hello.get("localTime") instanceof BsonDateTime time)) {
			throw MongoFailures.exception(MongoFailures.imitatedRouter("localTime"));
		}
		return new Clock(process.getValue().toHexString(), time.getValue() * 1000);
	}

	/**
	 * Closes the client. The driver says goodbye to the server, so this method does not
	 * wait for a server that is silent.
	 */
	void close() {
		this.closed = true;
		this.firstContact.countDown();
		Thread closing = DaemonThreads.thread(TracingSuppression.task(this.client::close), "lock-mongodb-close");
		closing.start();
		try {
			Waits.run(() -> closing.join(CLOSE_MILLIS));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private record FirstContact(CountDownLatch latch) implements ClusterListener {

		@Override
		public void clusterDescriptionChanged(ClusterDescriptionChangedEvent event) {
			ClusterDescription cluster = event.getNewDescription();
			if (allHaveFailed(cluster) || cluster.getServerDescriptions().stream().anyMatch(ServerDescription::isOk)) {
				this.latch.countDown();
			}
		}

	}

}
