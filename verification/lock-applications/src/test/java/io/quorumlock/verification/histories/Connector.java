package io.quorumlock.verification.histories;

import java.time.Duration;
import java.util.stream.Stream;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import io.quorumlock.etcd.EtcdLocks;
import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.mongodb.MongoLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.server.RedisNodeSettings;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Connects an instance to its store, with the API that all versions since 0.3 have. */
final class Connector {

	private static final String NAMESPACE = "shop";

	private final String name;

	private final Duration leaseTime;

	private final Duration restartGuard;

	Connector(String name, Duration leaseTime, Duration restartGuard) {
		this.name = name;
		this.leaseTime = leaseTime;
		this.restartGuard = restartGuard;
	}

	QuorumLockManager connect(String... addresses) {
		String first = addresses[0];
		if (first.startsWith("redis")) {
			return RedisLocks.builder()
				.nodes(addresses)
				.settings(
						adapt(QuorumSettings.defaults(NAMESPACE, this.name, QuorumSettings.majority(addresses.length))))
				.nodeSettings(RedisNodeSettings.defaults().withFailover(first.startsWith("redis-sentinel"), 0))
				.connect();
		}
		if (first.startsWith("jdbc")) {
			return JdbcLocks.connect(adapt(JdbcLocks.settings(NAMESPACE, this.name)),
					new DriverManagerDataSource(first), JdbcNodeSettings.defaults());
		}
		if (first.startsWith("mongodb")) {
			return MongoLocks.connect(adapt(MongoLocks.settings(NAMESPACE, this.name)),
					MongoClientSettings.builder().applyConnectionString(new ConnectionString(first)).build(), "shop",
					"locks");
		}
		return EtcdLocks.connect(adapt(EtcdLocks.settings(NAMESPACE, this.name)), EtcdSettings.of(addresses),
				RecordNodeSettings.defaults());
	}

	private QuorumSettings adapt(QuorumSettings defaults) {
		QuorumSettings settings = new QuorumSettings(NAMESPACE, this.name, defaults.quorum(), this.leaseTime,
				defaults.waitTime(), null, defaults.nodeTimeout(), defaults.minNodeTimeout(), defaults.drift(),
				defaults.retry(), this.restartGuard);
		boolean hasStoreTimeout = Stream.of(QuorumSettings.class.getMethods())
			.anyMatch((method) -> method.getName().equals("withStoreTimeout"));
		return hasStoreTimeout ? settings.withStoreTimeout(QuorumSettings.DEFAULT_STORE_TIMEOUT) : settings;
	}

}
