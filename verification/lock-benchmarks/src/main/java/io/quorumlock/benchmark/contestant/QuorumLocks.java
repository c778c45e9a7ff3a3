package io.quorumlock.benchmark.contestant;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.benchmark.library.RecordClients;
import io.quorumlock.etcd.EtcdLocks;
import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.mongodb.MongoLocks;
import io.quorumlock.mongodb.store.MongoRecords;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.server.RedisNodeSettings;
import org.openjdk.jmh.annotations.Setup;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * This library, as in {@code redis.adoc}: a grant waits for the replica of a Redis that
 * has one.
 */
record QuorumLocks(LockManager manager) implements Locks {

	static Locks onDatabase(Setup setup) {
		return new QuorumLocks(JdbcLocks.connect(settings(setup), new DriverManagerDataSource(setup.address()),
				JdbcNodeSettings.defaults()));
	}

	static Locks onMongoDb(Setup setup) {
		MongoClientSettings client = MongoClientSettings.builder()
			.applyConnectionString(new ConnectionString(setup.address()))
			.build();
		return new QuorumLocks(
				MongoLocks.connect(settings(setup), client, RecordClients.DATABASE, MongoRecords.DEFAULT_COLLECTION));
	}

	static Locks onEtcd(Setup setup) {
		return new QuorumLocks(
				EtcdLocks.connect(settings(setup), EtcdSettings.of(setup.address()), RecordNodeSettings.defaults()));
	}

	static Locks onRedis(Setup setup) {
		QuorumSettings settings = settings(setup);
		RedisNodeSettings node = RedisNodeSettings.defaults().withNodeTimeout(settings.nodeTimeout());
		return new QuorumLocks(RedisLocks.builder()
			.nodes(setup.addresses().toArray(String[]::new))
			.settings(settings)
			.nodeSettings((setup.replica() != null) ? node.withFailover(true, 1) : node)
			.connect());
	}

	/**
	 * All servers wait for their disk here, so each has the timeout of a database, or
	 * what a short lease allows.
	 */
	private static QuorumSettings settings(Setup setup) {
		QuorumSettings usual = JdbcLocks.settings("faults", "process-" + ProcessHandle.current().pid());
		return new QuorumSettings(usual.namespace(), usual.instanceId(),
				QuorumSettings.majority(setup.addresses().size()), setup.lease(), Duration.ofSeconds(1), null,
				Collections.min(List.of(usual.nodeTimeout(), setup.lease().dividedBy(7))), usual.drift(),
				usual.retry());
	}

	@Override
	public Held acquire(String name) throws InterruptedException {
		Lease lease = this.manager.acquire(LeaseRequest.of(name));
		return new Held(lease.fencingToken().value(), lease::isHeld, lease);
	}

}
