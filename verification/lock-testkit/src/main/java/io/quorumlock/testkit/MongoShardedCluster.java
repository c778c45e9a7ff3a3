package io.quorumlock.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.bson.Document;

/**
 * A sharded MongoDB cluster with a config server, two shards and two routers. Each shard
 * is a replica set of one member. The balancer is off, so data moves only when a test
 * moves it. Tests that need the cluster carry the annotation {@code @Installed({
 * "mongod", "mongos" })}.
 */
public final class MongoShardedCluster implements AutoCloseable {

	private static final long ELECTION_MILLIS = 10_000;

	private final MongoReplicaSet config = new MongoReplicaSet("config-server", 1, "--configsvr");

	private final List<MongoReplicaSet> shards;

	private final List<MongoServer> routers = new ArrayList<>();

	private MongoShardedCluster(String... options) {
		String[] all = Stream
			.concat(Stream.of("--shardsvr", "--setParameter=orphanCleanupDelaySecs=0"), Stream.of(options))
			.toArray(String[]::new);
		this.shards = List.of(new MongoReplicaSet("shard0", 1, all), new MongoReplicaSet("shard1", 1, all));
	}

	/**
	 * Returns a cluster that lives as long as this JVM. Each test uses a database of its
	 * own, and neither stops a server nor closes the cluster.
	 */
	public static MongoShardedCluster shared() {
		return Shared.INSTANCE;
	}

	/**
	 * Starts a cluster, and waits until both routers serve.
	 * @param options further options of each shard
	 * @return the cluster
	 */
	public static MongoShardedCluster start(String... options) {
		MongoShardedCluster cluster = new MongoShardedCluster(options);
		try {
			cluster.assemble();
			return cluster;
		}
		catch (RuntimeException | AssertionError ex) {
			cluster.close();
			throw ex;
		}
	}

	private void assemble() {
		this.config.initiate(ELECTION_MILLIS);
		this.shards.forEach((shard) -> shard.initiate(ELECTION_MILLIS));
		// A router that finds no primary waits for seconds before it looks again
		this.config.awaitAllMembers();
		this.routers.add(MongoServer.router(this.config, UnaryOperator.identity()));
		this.routers.add(MongoServer.router(this.config, UnaryOperator.identity()));
		this.shards.forEach(MongoReplicaSet::awaitAllMembers);
		this.routers.forEach(MongoServer::awaitListening);
		admin("{balancerStop: 1}");
		this.shards.forEach((shard) -> admin("{addShard: '%s'}".formatted(shard.seedList())));
	}

	/** Returns a URI with both routers, which names no database. */
	public String uri() {
		return uri("");
	}

	/** Returns a URI with both routers and a database. */
	public String uri(String database) {
		return this.routers.stream()
			.map(MongoServer::address)
			.collect(Collectors.joining(",", "mongodb://", "/" + database));
	}

	/** Returns the routers. Each has a URI, and can be frozen, killed and restarted. */
	public List<MongoServer> routers() {
		return List.copyOf(this.routers);
	}

	/**
	 * Starts a further router with a clock of its own. Needs a C compiler.
	 * @param clock the clock
	 * @return the router, which the caller closes
	 */
	public MongoServer startRouter(ServerClock clock) {
		return MongoServer.router(this.config, clock::inMongoDb).awaitListening();
	}

	public List<MongoReplicaSet> shards() {
		return this.shards;
	}

	/**
	 * Runs a command on the database {@code admin} through the first router.
	 * @param json the command
	 * @return the answer
	 */
	public Document admin(String json) {
		return this.routers.get(0).admin(json);
	}

	/**
	 * Creates a database.
	 * @param database the name of the database
	 * @param shard the index of the shard that keeps its unsharded collections
	 */
	public void createDatabase(String database, int shard) {
		admin("{enableSharding: '%s', primaryShard: '%s'}".formatted(database, this.shards.get(shard).name()));
	}

	/**
	 * Moves the unsharded collections of a database through the first router.
	 * @param database the name of the database
	 * @param shard the index of the shard that receives them
	 */
	public void movePrimary(String database, int shard) {
		admin("{movePrimary: '%s', to: '%s'}".formatted(database, this.shards.get(shard).name()));
	}

	@Override
	public void close() {
		this.routers.forEach(MongoServer::close);
		this.shards.forEach(MongoReplicaSet::close);
		this.config.close();
	}

	private static final class Shared {

		static final MongoShardedCluster INSTANCE = start();

		static {
			Runtime.getRuntime().addShutdownHook(new Thread(INSTANCE::close));
		}

	}

}
