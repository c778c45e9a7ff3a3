package io.quorumlock.verification.histories;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;

/**
 * The server of a {@link Fleet}, and what its operator can see. Unlike {@link Servers},
 * it has no proxy, which would need threads for each of several hundred connections.
 */
@RealTime
interface FleetStore extends AutoCloseable {

	static FleetStore start(String name, int instances) {
		return switch (name) {
			case "postgresql" -> new Postgres(instances);
			case "redis" -> new Redis();
			default -> throw new IllegalArgumentException(
					"A fleet cannot run on '" + name + "'. Set -Dstores to postgresql, redis or both.");
		};
	}

	/** Returns the properties that connect an instance. */
	List<String> properties();

	/** Returns a pattern for the names of the jars that an instance needs. */
	String jars();

	/** Returns how many connections one instance has according to the manual. */
	Connections documentedConnections();

	Connections connections();

	/** Returns the size of what is stored, as named figures. */
	Map<String, Long> sizes();

	/** Returns how many updates of the counter were overwritten. */
	long lostUpdates();

	/** Returns whether a crash loses the saved runs of the job. */
	boolean forgetsSavedRuns();

	/** Kills the server, and returns what starts it again. */
	Runnable crash();

	@Override
	void close();

	/**
	 * The open connections to the server.
	 *
	 * @param forLocks those of the library
	 * @param all those of the library and of the application's pools
	 */
	record Connections(long forLocks, long all) {

		boolean isWithin(Connections ofOne, int instances) {
			return this.forLocks <= ofOne.forLocks * instances && this.all <= ofOne.all * instances;
		}

	}

	/** PostgreSQL, which also has the counter of the application. */
	final class Postgres implements FleetStore {

		private static final int POOL_SIZE = 2;

		private static final String CONNECTIONS = """
				select unnest(array[count(*) filter (where application_name = 'quorum-lock'), count(*)])
				from pg_stat_activity where backend_type = 'client backend' and pid <> pg_backend_pid()""";

		private static final List<String> TABLES = List.of("lock_name", "lock_session", "lock_instance", "lock_fence",
				"lock_text", "lock_usage", "lock_node");

		private final PostgresServer server;

		private Postgres(int instances) {
			// Twice the need, so that connections beyond it are counted and not refused
			this.server = PostgresServer
				.startWithMaxConnections(2 * (instances + Fleet.BATCH) * (int) documentedConnections().all());
			this.server.execute("create table counter as select 0::bigint as total, 0::bigint as updates");
		}

		@Override
		public List<String> properties() {
			return List.of("spring.datasource.url=" + this.server.url(),
					"spring.datasource.hikari.maximum-pool-size=" + POOL_SIZE);
		}

		@Override
		public String jars() {
			return "postgresql|HikariCP|spring-(jdbc|tx)|spring-boot-(jdbc|sql|transaction|persistence)";
		}

		@Override
		public Connections documentedConnections() {
			return new Connections(2, 2 + POOL_SIZE);
		}

		@Override
		public Connections connections() {
			List<Long> counts = numbers(CONNECTIONS);
			return new Connections(counts.get(0), counts.get(1));
		}

		@Override
		public Map<String, Long> sizes() {
			Map<String, Long> sizes = new LinkedHashMap<>();
			for (String table : TABLES) {
				List<Long> size = numbers(
						"select unnest(array[count(*), pg_total_relation_size('%1$s')]) from %1$s".formatted(table));
				sizes.put(table + "_rows", size.get(0));
				sizes.put(table + "_kB", size.get(1) / 1000);
			}
			return sizes;
		}

		@Override
		public long lostUpdates() {
			return numbers("select updates - total from counter").get(0);
		}

		private List<Long> numbers(String query) {
			return this.server.query(query).stream().map((each) -> Long.valueOf(Objects.requireNonNull(each))).toList();
		}

		@Override
		public boolean forgetsSavedRuns() {
			return false;
		}

		@Override
		public Runnable crash() {
			this.server.crash();
			return this.server::restart;
		}

		@Override
		public void close() {
			this.server.close();
		}

	}

	/** One Redis server, which loses its data in a crash. */
	final class Redis implements FleetStore {

		private final RedisServer server = RedisServer.start();

		private Redis() {
			// This removes what the test kit has written, so the server is really new
			this.server.restart();
		}

		@Override
		public List<String> properties() {
			return List.of("lock.nodes=" + this.server.uri());
		}

		@Override
		public String jars() {
			return "lettuce|redis-authx|netty|reactor-core|reactive-streams";
		}

		@Override
		public Connections documentedConnections() {
			return new Connections(1, 1);
		}

		@Override
		public Connections connections() {
			// One of the clients is the one that asks
			long clients = info("connected_clients") - 1;
			return new Connections(clients, clients);
		}

		@Override
		public Map<String, Long> sizes() {
			Map<String, Long> sizes = new LinkedHashMap<>();
			sizes.put("keys", number("DBSIZE"));
			sizes.put("fields", number("HLEN lock:{0}:v1"));
			sizes.put("hash_kB", number("MEMORY USAGE lock:{0}:v1 SAMPLES 0") / 1000);
			sizes.put("memory_kB", info("used_memory") / 1000);
			return sizes;
		}

		private long number(String command) {
			return Long.parseLong(this.server.execute(command).substring(1));
		}

		private long info(String name) {
			try {
				return Long.parseLong(Objects.requireNonNull(this.server.info().get(name)));
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		/** Returns zero, because the application has no counter without a database. */
		@Override
		public long lostUpdates() {
			return 0;
		}

		@Override
		public boolean forgetsSavedRuns() {
			return true;
		}

		@Override
		public Runnable crash() {
			this.server.kill();
			return this.server::restart;
		}

		@Override
		public void close() {
			this.server.close();
		}

	}

}
