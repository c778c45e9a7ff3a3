package io.quorumlock.benchmark.sidebyside;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.load.Keys;
import io.quorumlock.benchmark.load.Store;

/**
 * The work that each contestant does.
 */
enum Workload {

	FAR(Store.REDIS, Access.DISTINCT, 1, true),

	FAR_32(Store.REDIS, Access.DISTINCT, 32, true),

	NEAR(Store.REDIS, Access.DISTINCT, 1, false),

	NEAR_32(Store.REDIS, Access.DISTINCT, 32, false),

	PAUSE(Store.REDIS, Access.PAUSED, 1, false),

	HOT(Store.REDIS, Access.ONE_KEY, 16, false),

	INSTANCES(Store.REDIS, Access.INSTANCES, 16, false),

	PERMITS(Store.REDIS, Access.PERMITS, 16, false),

	READ_WRITE(Store.REDIS, Access.READ_WRITE, 32, true),

	HELD(Store.REDIS, Access.HELD, 1, false),

	DATABASE_FAR(Store.POSTGRESQL, Access.DISTINCT, 1, true),

	DATABASE_FAR_32(Store.POSTGRESQL, Access.DISTINCT, 32, true),

	DATABASE(Store.POSTGRESQL, Access.DISTINCT, 1, false),

	DATABASE_32(Store.POSTGRESQL, Access.DISTINCT, 32, false),

	DATABASE_PAUSE(Store.POSTGRESQL, Access.PAUSED, 1, false),

	MARIADB(Store.MARIADB, Access.DISTINCT, 1, false),

	MARIADB_32(Store.MARIADB, Access.DISTINCT, 32, false),

	MARIADB_PAUSE(Store.MARIADB, Access.PAUSED, 1, false),

	MONGODB(Store.MONGODB, Access.DISTINCT, 1, false),

	MONGODB_32(Store.MONGODB, Access.DISTINCT, 32, false),

	REPLICA_SET(Store.REPLICA_SET, Access.DISTINCT, 1, false),

	REPLICA_SET_32(Store.REPLICA_SET, Access.DISTINCT, 32, false),

	ETCD(Store.ETCD, Access.DISTINCT, 1, false),

	ETCD_32(Store.ETCD, Access.DISTINCT, 32, false);

	private static final int QUORUM = 5;

	private final Store store;

	private final Access access;

	private final int threads;

	private final boolean isFar;

	Workload(Store store, Access access, int threads, boolean isFar) {
		this.store = store;
		this.access = access;
		this.threads = threads;
		this.isFar = isFar;
	}

	String id() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	static Workload of(String id) {
		return valueOf(id.toUpperCase(Locale.ROOT).replace('-', '_'));
	}

	String title() {
		String work = switch (this.access) {
			case DISTINCT ->
				((this.threads == 1) ? "1 thread" : this.threads + " threads") + ", " + Keys.selected().title();
			case PAUSED -> "1 thread that pauses for 2 ms between its locks";
			case ONE_KEY -> "16 threads on one key";
			case INSTANCES -> "4 instances × 4 threads on one key";
			case PERMITS -> "4 instances × 4 threads on 3 permits";
			case READ_WRITE -> "4 instances × 8 threads on one read-write lock, 1 write in 100";
			case HELD -> "memory of held locks";
		};
		String distance = this.isFar ? ", 1 ms round trip" : ", loopback";
		return this.store.title() + ", " + work + ((this == HELD) ? "" : distance);
	}

	Store store() {
		return this.store;
	}

	Access access() {
		return this.access;
	}

	int threads() {
		return this.threads;
	}

	boolean isFar() {
		return this.isFar;
	}

	/**
	 * Returns all libraries that can do the work. The first is this library, and the last
	 * is the one to which the others are related.
	 */
	List<Contestant> contestants() {
		return switch (this.store) {
			case REDIS -> onRedis();
			case POSTGRESQL -> onOneNode(Library.QUORUM_LOCK_JDBC, Library.ADVISORY_LOCK,
					Library.SPRING_INTEGRATION_JDBC, Library.SHED_LOCK_JDBC);
			case MARIADB, MYSQL -> onOneNode(Library.QUORUM_LOCK_JDBC, Library.SHED_LOCK_JDBC);
			case MONGODB, REPLICA_SET -> onOneNode(Library.QUORUM_LOCK_MONGODB, Library.SHED_LOCK_MONGODB);
			case ETCD -> onOneNode(Library.QUORUM_LOCK_ETCD, Library.JETCD);
		};
	}

	private List<Contestant> onRedis() {
		Contestant ours = new Contestant(Library.QUORUM_LOCK, 1);
		Contestant oursOnFive = new Contestant(Library.QUORUM_LOCK, QUORUM);
		Contestant redisson = new Contestant(Library.REDISSON, 1);
		Contestant redissonOnFive = new Contestant(Library.REDISSON, QUORUM);
		Contestant registry = new Contestant(Library.SPRING_INTEGRATION, 1);
		Contestant shedLock = new Contestant(Library.SHED_LOCK, 1);
		return switch (this.access) {
			case DISTINCT -> List.of(ours, oursOnFive, new Contestant(Library.RAW, 1),
					new Contestant(Library.RAW, QUORUM), redisson, redissonOnFive, registry, shedLock);
			case PAUSED -> List.of(ours, redisson, registry, shedLock);
			case ONE_KEY, INSTANCES -> List.of(ours, oursOnFive, registry, redissonOnFive, redisson);
			case PERMITS, READ_WRITE -> List.of(ours, redisson);
			// Redisson takes a quarter of an hour to hold as many on five nodes
			case HELD -> List.of(ours, oursOnFive, registry, redisson);
		};
	}

	private static List<Contestant> onOneNode(Library... libraries) {
		return Stream.of(libraries).map((library) -> new Contestant(library, 1)).toList();
	}

	/** How the threads of a workload use their locks. */
	enum Access {

		DISTINCT, PAUSED, ONE_KEY, INSTANCES, PERMITS, READ_WRITE, HELD;

		int instances() {
			return (this == INSTANCES || this == PERMITS || this == READ_WRITE) ? 4 : 1;
		}

	}

}
