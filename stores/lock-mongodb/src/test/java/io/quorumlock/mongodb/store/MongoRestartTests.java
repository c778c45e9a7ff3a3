package io.quorumlock.mongodb.store;

import com.mongodb.client.model.Filters;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordLockManagerFactory;
import io.quorumlock.records.testing.ShortProcesses;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests a plain restart of a single server. */
@Installed("mongod")
@RealTime
class MongoRestartTests {

	@Test
	void shortProcessGetsTheLockThatWasLeftBehindBefore() {
		try (MongoServer server = MongoServer.start()) {
			ShortProcesses processes = new ShortProcesses(() -> Stores.of(server.uri(), "shop"));
			processes.leaveTheLockBehind();
			server.restart();
			System.out.println("The lock was free after " + processes.awaitTheLock());
			assertThat(processes.sinceLeftBehind()).isGreaterThan(ShortProcesses.LEASE);
			assertThat(
					server.client().getDatabase("shop").getCollection("lock_records").find(Filters.regex("_id", "^s")))
				.isEmpty();
		}
	}

	@Test
	void outageIsOneWarningWithoutAStackTrace() throws InterruptedException {
		try (MongoServer server = MongoServer.start();
				QuorumLockManager manager = RecordLockManagerFactory.connect("mongodb", Stores.of(server.uri(), "shop"),
						PatientSettings.of("shop", "ann", 1), RecordNodeSettings.defaults());
				RecordedLog log = new RecordedLog("io.quorumlock");
				Lease held = manager.acquire(LeaseRequest.of("job"))) {
			server.restart();
			Await.sparinglyUntil("a lock is granted again",
					() -> manager.tryAcquireAsync(LeaseRequest.of("other"))
						.handle((lease, failure) -> failure == null && lease.isPresent())
						.toCompletableFuture()
						.join());
			held.ensureHeld();
			assertThat(log.warnings()).noneMatch((line) -> line.contains("[stack trace]"))
				.filteredOn((line) -> line.contains("is unavailable"))
				.hasSizeLessThanOrEqualTo(1);
		}
	}

}
