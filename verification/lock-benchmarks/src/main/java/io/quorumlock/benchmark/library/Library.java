package io.quorumlock.benchmark.library;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.lettuce.core.RedisClient;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.redisson.Redisson;
import org.springframework.integration.redis.util.RedisLockRegistry;

/**
 * The libraries that are compared.
 */
public enum Library {

	/** This library. */
	QUORUM_LOCK("Quorum Lock", false, QuorumLockClient::new),

	/** The commands that a lock needs at least. */
	RAW("Raw commands", false, (uris) -> new RawClient(uris, true)),

	/** The same commands, without waiting for the release. */
	BARE_REDLOCK("Bare Redlock", false, (uris) -> new RawClient(uris, false)),

	/** Redisson; on several nodes its deprecated {@code RedissonRedLock}. */
	REDISSON("Redisson", false, RedissonLockClient::withDefaults),

	/** Redisson with the settings that let it go on quickest without one of its nodes. */
	IMPATIENT_REDISSON("Redisson, tuned", false, RedissonLockClient::impatient),

	/** ShedLock. */
	SHED_LOCK("ShedLock", false, ShedLockClient::onRedis),

	/** The lock registry of Spring Integration. */
	SPRING_INTEGRATION("Spring Integration", false, SpringIntegrationClient::new),

	/** This library on a database. */
	QUORUM_LOCK_JDBC("Quorum Lock", DatabaseClients::quorumLock),

	/** A pooled connection that holds an advisory lock. */
	ADVISORY_LOCK("`pg_advisory_lock`", DatabaseClients::advisoryLock),

	/** ShedLock on PostgreSQL. */
	SHED_LOCK_JDBC("ShedLock", DatabaseClients::shedLock),

	/** The lock registry of Spring Integration on PostgreSQL. */
	SPRING_INTEGRATION_JDBC("Spring Integration", DatabaseClients::springIntegration),

	/** This library on MongoDB. */
	QUORUM_LOCK_MONGODB("Quorum Lock", RecordClients::quorumLockOnMongoDb),

	/** ShedLock on MongoDB. */
	SHED_LOCK_MONGODB("ShedLock", RecordClients::shedLock),

	/** This library on etcd. */
	QUORUM_LOCK_ETCD("Quorum Lock", RecordClients::quorumLockOnEtcd),

	/** The lock service of etcd. */
	JETCD("jetcd", RecordClients::jetcd);

	private final String title;

	private final boolean database;

	@SuppressWarnings("ImmutableEnumChecker")
	private final Function<List<String>, LockClient> connector;

	Library(String title, Function<String, LockClient> connector) {
		this(title, true, (addresses) -> connector.apply(addresses.get(0)));
	}

	Library(String title, boolean database, Function<List<String>, LockClient> connector) {
		this.title = title;
		this.database = database;
		this.connector = connector;
	}

	/**
	 * The name in tables.
	 * @return the name
	 */
	public String title() {
		return this.title;
	}

	/**
	 * Whether the locks are in a database or in etcd.
	 * @return {@code false} if they are in Redis
	 */
	public boolean isOnDatabase() {
		return this.database;
	}

	/**
	 * Connects to the nodes.
	 * @param uris the address of each node
	 * @return a client that is ready
	 */
	public LockClient connect(List<String> uris) {
		return this.connector.apply(uris);
	}

	/**
	 * The versions of the other libraries.
	 * @return the names of their archives
	 */
	public static String versions() {
		return Stream.of(RedisClient.class, Redisson.class, RedisLockRegistry.class, RedisLockProvider.class)
			.map(Library::version)
			.collect(Collectors.joining(", "));
	}

	/** The name of the jar that has a type. */
	public static String version(Class<?> type) {
		String path = type.getProtectionDomain().getCodeSource().getLocation().getPath();
		return path.substring(path.lastIndexOf('/') + 1).replace(".jar", "");
	}

}
