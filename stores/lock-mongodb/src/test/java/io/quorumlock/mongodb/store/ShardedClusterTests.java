package io.quorumlock.mongodb.store;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.QuarantineCause;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordLockManagerFactory;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Clock;
import io.quorumlock.records.testing.SharedNumber;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.MongoShardedCluster;
import io.quorumlock.testkit.ServerClock;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests locks behind two routers with two shards. */
@RealTime
@Installed({ "mongod", "mongos" })
class ShardedClusterTests {

	/** A request that times out on a slow machine is only one more fault. */
	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	private static MongoShardedCluster cluster;

	@BeforeAll
	static void start() {
		cluster = MongoShardedCluster.start();
	}

	@AfterAll
	static void stop() {
		if (cluster != null) {
			cluster.close();
		}
	}

	@Test
	void failuresOfRoutersAndOfTheShardLoseNoLockAndNoUpdate() throws InterruptedException {
		cluster.createDatabase("chaos", 1);
		try (SharedNumber number = new SharedNumber((settings) -> RecordLockManagerFactory.connect("mongodb",
				Stores.of(Stores.settings(cluster.uri()), "chaos", TIMEOUT), settings,
				RecordNodeSettings.defaults()))) {
			number.awaitProgress();
			MongoServer frozen = cluster.routers().get(0);
			frozen.pause();
			number.awaitProgress();
			frozen.resume();

			MongoServer killed = cluster.routers().get(1);
			killed.crash();
			number.awaitProgress();
			killed.restart();

			cluster.shards().get(1).members().get(0).restart();
			number.verify();
		}
	}

	@Test
	void lockOutlastsAMoveOfItsDatabase() throws InterruptedException {
		cluster.createDatabase("moved", 0);
		try (QuorumLockManager holder = connect(0, "moved"); QuorumLockManager rival = connect(1, "moved")) {
			Lease held = holder.acquire(JOB);
			assertThat(rival.tryAcquire(JOB)).isEmpty();
			cluster.movePrimary("moved", 1);
			// The copy has another UUID, so it counts as restored
			Await.sparinglyUntil("the rival has noticed the move", () -> refusal(rival, JOB),
					(reason) -> reason.contains(QuarantineCause.RESTORED.phrase()));
			assertThat(refusal(rival, LeaseRequest.of("free"))).isNotEmpty();
			Await.sparinglyUntil("the holder has registered its lock again",
					() -> rival.engine().monitor().queryOwner(JOB.lock()).toCompletableFuture().join().toString(),
					(owner) -> owner.contains("behind-0"));
			held.ensureHeld();
			held.close();
		}
	}

	@Test
	void shardedCollectionIsRefusedEvenIfItIsShardedLater() throws InterruptedException {
		cluster.createDatabase("split", 0);
		try (QuorumLockManager running = connect(0, "split")) {
			running.acquire(JOB).close();
			cluster.admin("{shardCollection: 'split.lock_records', key: {_id: 1}}");
			try (QuorumLockManager later = connect(1, "split")) {
				assertThat(refusal(later, JOB)).contains("'lock_records' is sharded", "lock.mongodb.collection");
			}
			Await.sparinglyUntil("the running instance has noticed it", () -> refusal(running, JOB),
					(reason) -> reason.contains("is sharded"));
		}
	}

	/** A shard's clock changes with each election, which a router does not show. */
	@Test
	void timeComesFromTheRouterThatNamesIt() {
		try (MongoServer ahead = cluster.startRouter(ServerClock.ahead(Duration.ofMinutes(30)));
				MongoRecords first = Stores.opened(ahead.uri(), "clock");
				MongoRecords second = Stores.opened(cluster.routers().get(0).uri(), "clock")) {
			Stores.create(second, RecordStore.MARKER);
			Clock usual = second.read(List.of(RecordStore.MARKER)).clock();
			Clock other = first.read(List.of(RecordStore.MARKER)).clock();
			assertThat(other.name()).isNotEmpty().isNotEqualTo(usual.name());
			assertThat(other.micros() - usual.micros()).isGreaterThan(TimeUnit.MINUTES.toMicros(29));
		}
	}

	private static QuorumLockManager connect(int router, String database) {
		return RecordLockManagerFactory.connect("mongodb", Stores.of(cluster.routers().get(router).uri(), database),
				PatientSettings.of("shop", "behind-" + router, 1), RecordNodeSettings.defaults());
	}

	/** Returns why the store has not voted, or an empty string if it has. */
	private static String refusal(LockManager manager, LeaseRequest request) {
		return manager.tryAcquireAsync(request).handle((lease, failure) -> {
			if (failure != null) {
				return failure.getMessage();
			}
			lease.ifPresent(Lease::close);
			return "";
		}).toCompletableFuture().join();
	}

}
