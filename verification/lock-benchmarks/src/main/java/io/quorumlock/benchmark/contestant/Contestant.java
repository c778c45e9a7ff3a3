package io.quorumlock.benchmark.contestant;

import java.util.function.Function;

/** A library on a store. */
public enum Contestant {

	QUORUM_LOCK_JDBC("Quorum Lock, PostgreSQL", Store.POSTGRES, QuorumLocks::onDatabase),

	QUORUM_LOCK_REDIS("Quorum Lock, 1 Redis", Store.REDIS, QuorumLocks::onRedis),

	QUORUM_LOCK_THREE("Quorum Lock, 3 Redis", Store.THREE_REDIS, QuorumLocks::onRedis),

	QUORUM_LOCK_TOKEN("Quorum Lock, 1 Redis, token checked in SQL", Store.REDIS, QuorumLocks::onRedis),

	QUORUM_LOCK_PLAIN("Quorum Lock, 1 Redis, without fencing", Store.REDIS, QuorumLocks::onRedis),

	SHEDLOCK_JDBC("ShedLock, PostgreSQL", Store.POSTGRES, ShedLocks::onDatabase),

	SHEDLOCK_REDIS("ShedLock, Redis", Store.REDIS, ShedLocks::onRedis),

	REDISSON("Redisson `RLock`", Store.REDIS, (setup) -> new RedissonLocks(setup, false)),

	REDISSON_FENCED("Redisson `RFencedLock`", Store.REDIS, (setup) -> new RedissonLocks(setup, true)),

	REGISTRY_JDBC("Spring Integration, PostgreSQL", Store.POSTGRES, RegistryLocks::onDatabase),

	REGISTRY_REDIS("Spring Integration, Redis", Store.REDIS, RegistryLocks::onRedis),

	ADVISORY("`pg_advisory_lock`", Store.POSTGRES, (setup) -> new AdvisoryLocks(setup.pool())),

	QUORUM_LOCK_MONGODB("Quorum Lock, MongoDB", Store.MONGODB, QuorumLocks::onMongoDb),

	SHEDLOCK_MONGODB("ShedLock, MongoDB", Store.MONGODB, ShedLocks::onMongoDb),

	QUORUM_LOCK_ETCD("Quorum Lock, etcd", Store.ETCD, QuorumLocks::onEtcd),

	ETCD("etcd lease", Store.ETCD, JetcdLocks::new),

	ETCD_FENCED("etcd lease, revision checked in SQL", Store.ETCD, JetcdLocks::new),

	SET_NX("`SET NX`", Store.REDIS, (setup) -> new SetNxLocks(setup, false)),

	SET_NX_PX("`SET NX PX`", Store.REDIS, (setup) -> new SetNxLocks(setup, true));

	private final String title;

	private final Store store;

	@SuppressWarnings("ImmutableEnumChecker")
	private final Function<Locks.Setup, Locks> connector;

	Contestant(String title, Store store, Function<Locks.Setup, Locks> connector) {
		this.title = title;
		this.store = store;
		this.connector = connector;
	}

	/** The name in tables. */
	public String title() {
		return this.title;
	}

	/** The servers that it needs. */
	public Store store() {
		return this.store;
	}

	/** What guards its transactions beside the lock. */
	public Guard guard() {
		return switch (this) {
			case QUORUM_LOCK_JDBC, QUORUM_LOCK_REDIS, QUORUM_LOCK_THREE, QUORUM_LOCK_MONGODB, QUORUM_LOCK_ETCD ->
				Guard.FENCE;
			case QUORUM_LOCK_TOKEN, REDISSON_FENCED, ETCD_FENCED -> Guard.TOKEN;
			default -> Guard.NONE;
		};
	}

	/** Once in each process. */
	public Locks connect(Locks.Setup setup) {
		return this.connector.apply(setup);
	}

	/** Our fence, a token that the application checks by hand, or nothing. */
	public enum Guard {

		FENCE, TOKEN, NONE

	}

	/** Where locks are kept. Contestants of one store share its servers. */
	public enum Store {

		POSTGRES, REDIS, THREE_REDIS, MONGODB, ETCD;

		/** The name of the product, for headings. */
		public String title() {
			return switch (this) {
				case POSTGRES -> "PostgreSQL";
				case REDIS, THREE_REDIS -> "Redis";
				case MONGODB -> "MongoDB";
				case ETCD -> "etcd";
			};
		}

	}

}
