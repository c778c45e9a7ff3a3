package io.quorumlock.benchmark.sidebyside;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

import io.quorumlock.benchmark.library.Library;
import org.jspecify.annotations.Nullable;

/**
 * The work that each contestant does.
 */
enum Workload {

	FAR("Redis, 1 thread, distinct keys, 1 ms round trip", 1),

	FAR_32("Redis, 32 threads, distinct keys, 1 ms round trip", 32),

	NEAR("Redis, 1 thread, distinct keys, loopback", 1),

	NEAR_32("Redis, 32 threads, distinct keys, loopback", 32),

	HOT("Redis, 16 threads on one key, loopback", 16),

	INSTANCES("Redis, 4 instances × 4 threads on one key, loopback", 16),

	PERMITS("Redis, 4 instances × 4 threads on 3 permits, loopback", 16),

	READ_WRITE("Redis, 4 instances × 8 threads on one read-write lock, 1 write in 100, 1 ms round trip", 32),

	HELD("Redis, memory of held locks", 1),

	DATABASE_FAR("PostgreSQL, 1 thread, distinct keys, 1 ms round trip", 1),

	DATABASE_FAR_32("PostgreSQL, 32 threads, distinct keys, 1 ms round trip", 32),

	DATABASE("PostgreSQL, 1 thread, distinct keys, loopback", 1),

	DATABASE_32("PostgreSQL, 32 threads, distinct keys, loopback", 32),

	MARIADB("MariaDB, 1 thread, distinct keys, loopback", 1),

	MARIADB_32("MariaDB, 32 threads, distinct keys, loopback", 32),

	MONGODB("MongoDB, single server, 1 thread, distinct keys, loopback", 1),

	MONGODB_32("MongoDB, single server, 32 threads, distinct keys, loopback", 32),

	REPLICA_SET("MongoDB, replica set of three, 1 thread, distinct keys, loopback", 1),

	REPLICA_SET_32("MongoDB, replica set of three, 32 threads, distinct keys, loopback", 32),

	ETCD("etcd, one member, 1 thread, distinct keys, loopback", 1),

	ETCD_32("etcd, one member, 32 threads, distinct keys, loopback", 32);

	private final String title;

	private final int threads;

	Workload(String title, int threads) {
		this.title = title;
		this.threads = threads;
	}

	String id() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	static Workload of(String id) {
		return valueOf(id.toUpperCase(Locale.ROOT).replace('-', '_'));
	}

	String title() {
		return this.title;
	}

	int threads() {
		return this.threads;
	}

	int instances() {
		return (this == INSTANCES || this == PERMITS || this == READ_WRITE) ? 4 : 1;
	}

	boolean isFar() {
		return this == FAR || this == FAR_32 || this == DATABASE_FAR || this == DATABASE_FAR_32 || this == READ_WRITE;
	}

	boolean isOnDatabase() {
		return name().startsWith("DATABASE") || isOnMariaDb();
	}

	boolean isOnMongoDb() {
		return name().startsWith("MONGODB") || name().startsWith("REPLICA_SET");
	}

	boolean isOnEtcd() {
		return name().startsWith("ETCD");
	}

	/** Whether the workload needs {@link RecordServers}. */
	boolean isOnRecords() {
		return isOnMongoDb() || isOnEtcd();
	}

	/** Returns the server program that has to be installed, if there is one. */
	Optional<String> program() {
		if (isOnRecords()) {
			return Optional.of(isOnEtcd() ? "etcd" : "mongod");
		}
		return isOnMariaDb() ? Optional.of("mariadbd") : Optional.empty();
	}

	boolean isOnMariaDb() {
		return name().startsWith("MARIADB");
	}

	/**
	 * Whether all threads want the same lock.
	 */
	boolean isContended() {
		return this == HOT || instances() > 1;
	}

	int permits() {
		return (this == PERMITS) ? 3 : 1;
	}

	/**
	 * Whether the table shows the ratio of each rate to that of the second contestant.
	 */
	boolean hasRatios() {
		return isOnDatabase() || isOnRecords() || this == PERMITS || this == READ_WRITE;
	}

	/**
	 * All libraries that can do the work, on five nodes and on one.
	 */
	List<Contestant> contestants() {
		if (this == PERMITS) {
			// Version 0.3 was the first with permits, and searched for them in another
			// way
			return List.of(new Contestant(Library.QUORUM_LOCK, 1), new Contestant(Library.REDISSON, 1),
					new Contestant(Library.QUORUM_LOCK, 1, "0.3"));
		}
		if (this == READ_WRITE) {
			return onOneNode(Library.QUORUM_LOCK, Library.REDISSON);
		}
		if (isOnMongoDb()) {
			return onOneNode(Library.QUORUM_LOCK_MONGODB, Library.SHED_LOCK_MONGODB);
		}
		if (isOnEtcd()) {
			return onOneNode(Library.QUORUM_LOCK_ETCD, Library.JETCD);
		}
		if (isOnMariaDb()) {
			return onOneNode(Library.QUORUM_LOCK_JDBC, Library.SHED_LOCK_JDBC);
		}
		if (isOnDatabase()) {
			return onOneNode(Library.QUORUM_LOCK_JDBC, Library.ADVISORY_LOCK, Library.SHED_LOCK_JDBC,
					Library.SPRING_INTEGRATION_JDBC);
		}
		List<Library> libraries = Stream.of(Library.values())
			.filter((library) -> !library.isOnDatabase())
			.filter((library) -> library.canWait() || !(isContended() || this == HELD))
			.toList();
		return Stream.concat(libraries.stream()
			// Redisson takes a quarter of an hour to hold as many on five nodes
			.filter((library) -> library.hasQuorum() && !(this == HELD && library == Library.REDISSON))
			.map((library) -> new Contestant(library, Nodes.COUNT)),
				libraries.stream().map((library) -> new Contestant(library, 1)))
			.toList();
	}

	private static List<Contestant> onOneNode(Library... libraries) {
		return Stream.of(libraries).map((library) -> new Contestant(library, 1)).toList();
	}

	/**
	 * A library on some nodes.
	 *
	 * @param library the library
	 * @param nodes the number of nodes
	 * @param release a released version of this library, or {@code null} for the version
	 * on the class path
	 */
	record Contestant(Library library, int nodes, @Nullable String release) {

		Contestant(Library library, int nodes) {
			this(library, nodes, null);
		}

		String label() {
			String title = this.library.title() + ((this.release != null) ? " " + this.release : "");
			return this.library.isOnDatabase() ? title
					: title + ((this.nodes == 1) ? ", 1 server" : ", " + this.nodes + " servers");
		}

	}

}
