package io.quorumlock.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.mongodb.MongoException;
import org.bson.Document;

/**
 * A replica set of {@link MongoServer MongoDB servers}. Its methods ask all members that
 * are alive, so do not call them while a member is paused.
 */
public final class MongoReplicaSet implements AutoCloseable {

	private final String name;

	private final List<MongoServer> members;

	/** Launches the members, and does not wait for them. */
	MongoReplicaSet(String name, int size, String... options) {
		String[] all = Stream.concat(Stream.of("--replSet=" + name, "--oplogSize=100"), Stream.of(options))
			.toArray(String[]::new);
		this.name = name;
		this.members = IntStream.range(0, size)
			.mapToObj((i) -> new MongoServer(UnaryOperator.identity(), all))
			.toList();
	}

	/**
	 * Returns a replica set of one member, which supports transactions and lives as long
	 * as this JVM. Each test class uses a database of its own, and does not close it.
	 */
	public static MongoReplicaSet shared() {
		return Shared.INSTANCE;
	}

	/** Starts a replica set with MongoDB's own election timeout of ten seconds. */
	public static MongoReplicaSet start(int size, String... options) {
		return start(size, Duration.ofSeconds(10), options);
	}

	/**
	 * Starts a replica set, and waits until all members have joined it.
	 * @param size the number of members
	 * @param electionTimeout how long the members miss a primary before they elect one
	 * @param options further options of each server
	 * @return the replica set
	 */
	public static MongoReplicaSet start(int size, Duration electionTimeout, String... options) {
		MongoReplicaSet set = new MongoReplicaSet("locks", size, options);
		try {
			set.initiate(electionTimeout.toMillis());
			set.awaitAllMembers();
			return set;
		}
		catch (RuntimeException | AssertionError ex) {
			set.close();
			throw ex;
		}
	}

	/** Tells the members of each other, and does not wait for the election. */
	void initiate(long electionMillis) {
		this.members.forEach(MongoServer::awaitListening);
		String hosts = IntStream.range(0, this.members.size())
			.mapToObj((i) -> "{_id: %d, host: '%s'}".formatted(i, this.members.get(i).address()))
			.collect(Collectors.joining(","));
		MongoServer first = this.members.get(0);
		first.admin("""
				{replSetInitiate: {_id: '%s', members: [%s],
				settings: {electionTimeoutMillis: %d, heartbeatIntervalMillis: %d}}}""".formatted(this.name, hosts,
				electionMillis, electionMillis / 5));
	}

	/** Returns a URI with all members, which names no database. */
	public String uri() {
		return uri("");
	}

	/** Returns a URI with all members and a database. */
	public String uri(String database) {
		return this.members.stream()
			.map(MongoServer::address)
			.collect(Collectors.joining(",", "mongodb://", "/" + database + "?replicaSet=" + this.name));
	}

	/** Returns the name and the members, as a sharded cluster refers to a replica set. */
	String seedList() {
		return this.members.stream().map(MongoServer::address).collect(Collectors.joining(",", this.name + "/", ""));
	}

	/** Returns the name of the replica set, which is also its name as a shard. */
	public String name() {
		return this.name;
	}

	public List<MongoServer> members() {
		return this.members;
	}

	/** Waits until there is a primary, and returns it. */
	public MongoServer primary() {
		List<MongoServer> found = new ArrayList<>();
		Await.sparinglyUntil("a primary is elected",
				() -> found.addAll(this.members.stream().filter((member) -> is("ismaster", member)).toList()));
		return found.get(0);
	}

	/** Waits until there is a primary, and each other member is a secondary. */
	public void awaitAllMembers() {
		Await.sparinglyUntil("all members have joined",
				() -> this.members.stream().allMatch((member) -> is("ismaster", member) || is("secondary", member)));
		primary();
	}

	private static boolean is(String state, MongoServer member) {
		try {
			return member.isAlive() && member.admin("{isMaster: 1}").getBoolean(state, false);
		}
		catch (MongoException ex) {
			return false;
		}
	}

	/** Makes the primary hand over to another member, as an administrator does. */
	public void stepDown() {
		Await.sparinglyUntil("the primary has stepped down", () -> {
			try {
				Document answer = primary().admin("{replSetStepDown: 3, secondaryCatchUpPeriodSecs: 2}");
				return answer.containsKey("ok");
			}
			catch (MongoException ex) {
				// No secondary has caught up yet
				return false;
			}
		});
		primary();
	}

	@Override
	public void close() {
		this.members.forEach(MongoServer::close);
	}

	private static final class Shared {

		static final MongoReplicaSet INSTANCE = start(1);

		static {
			Runtime.getRuntime().addShutdownHook(new Thread(INSTANCE::close));
		}

	}

}
