package io.quorumlock.benchmark.sidebyside;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.quorumlock.benchmark.library.Library;

/**
 * The work that each contestant does.
 */
enum Workload {

	FAR("1 thread, distinct keys, 1 ms round trip", 1),

	FAR_32("32 threads, distinct keys, 1 ms round trip", 32),

	NEAR("1 thread, distinct keys, loopback", 1),

	NEAR_32("32 threads, distinct keys, loopback", 32),

	HOT("16 threads on one key, loopback", 16),

	INSTANCES("4 instances × 4 threads on one key, loopback", 16),

	PERMITS("4 instances × 4 threads on 3 permits, loopback", 16),

	HELD("held leases, loopback", 1),

	DATABASE_FAR("PostgreSQL, 1 thread, distinct keys, 1 ms round trip", 1),

	DATABASE_FAR_32("PostgreSQL, 32 threads, distinct keys, 1 ms round trip", 32),

	DATABASE("PostgreSQL, 1 thread, distinct keys, loopback", 1),

	DATABASE_32("PostgreSQL, 32 threads, distinct keys, loopback", 32),

	MARIADB("MariaDB, 1 thread, distinct keys, loopback", 1),

	MARIADB_32("MariaDB, 32 threads, distinct keys, loopback", 32);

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
		return (this == INSTANCES || this == PERMITS) ? 4 : 1;
	}

	boolean isFar() {
		return this == FAR || this == FAR_32 || this == DATABASE_FAR || this == DATABASE_FAR_32;
	}

	boolean isOnDatabase() {
		return name().startsWith("DATABASE") || isOnMariaDb();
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
	 * All libraries that can do the work, on five nodes and on one.
	 */
	List<Contestant> contestants() {
		if (this == PERMITS) {
			return List.of(new Contestant(Library.QUORUM_LOCK, 1), new Contestant(Library.REDISSON, 1));
		}
		if (isOnMariaDb()) {
			return List.of(new Contestant(Library.QUORUM_LOCK_JDBC, 1), new Contestant(Library.SHED_LOCK_JDBC, 1));
		}
		List<Library> libraries = Stream.of(Library.values())
			.filter((library) -> library.isOnDatabase() == isOnDatabase())
			.filter((library) -> library.canWait() || !(isContended() || this == HELD))
			.toList();
		return Stream.concat(libraries.stream()
			// Redisson takes a quarter of an hour to hold as many on five nodes
			.filter((library) -> library.hasQuorum() && !(this == HELD && library == Library.REDISSON))
			.map((library) -> new Contestant(library, Nodes.COUNT)),
				libraries.stream().map((library) -> new Contestant(library, 1)))
			.toList();
	}

	/**
	 * A library on some nodes.
	 *
	 * @param library the library
	 * @param nodes the number of nodes
	 */
	record Contestant(Library library, int nodes) {

		String label() {
			return this.library.isOnDatabase() ? this.library.title()
					: this.library.title() + ((this.nodes == 1) ? ", 1 node" : ", " + this.nodes + " nodes");
		}

	}

}
