package io.quorumlock.etcd.client;

import java.util.function.Predicate;

import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeHealth;
import io.quorumlock.QuarantineCause;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.etcd.EtcdLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests when a lock manager takes etcd for a store that may have forgotten locks. The
 * lease time is an hour, so a quarantine outlasts each test.
 */
@Installed({ "etcd", "etcdctl" })
@RealTime
class EtcdForgettingTests {

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	@RegisterExtension
	final Clients clients = new Clients();

	@Test
	void firstStartNeedsNoQuarantineButADeletionDoes() throws InterruptedException {
		EtcdServer server = EtcdServer.shared();
		QuorumLockManager holder = connect(server, "holder");
		assertThat(holder.tryAcquire(JOB)).isPresent();
		server.delete(this.clients.prefix());
		EtcdRecords observer = this.clients.open(this.clients.settings(server.uri()));
		Await.until("the marker is back", () -> !observer.read(Clients.ONLY_MARKER).records().isEmpty());
		assertQuarantine(connect(server, "rival"), QuarantineCause.EMPTIED);
	}

	@Test
	void restartKeepsLocksAndARestoreIsNoticed() throws InterruptedException {
		EtcdServer server = this.clients.closeLater(EtcdServer.start());
		QuorumLockManager holder = connect(server, "holder");
		holder.acquire(LeaseRequest.of("early"));
		server.saveSnapshot();
		holder.acquire(JOB);
		server.restart();
		try (QuorumLockManager rival = connect(server, "rival")) {
			assertThat(rival.tryAcquire(JOB)).isEmpty();
			assertThat(rival.tryAcquire(LeaseRequest.of("free"))).isPresent();
		}
		awaitHealth(holder, NodeHealth::voting);
		server.restoreSnapshot();
		awaitHealth(holder, (node) -> node.up() && !node.voting());
		assertQuarantine(connect(server, "rival"), QuarantineCause.RESTORED);
	}

	@Test
	void restoreWithANewClusterTokenIsNoticedWithoutARunningInstance() throws InterruptedException {
		EtcdServer server = this.clients.closeLater(EtcdServer.start());
		try (QuorumLockManager former = connect(server, "former")) {
			former.acquire(JOB).close();
		}
		server.saveSnapshot();
		server.restoreSnapshot("--initial-cluster-token=restored");
		assertQuarantine(connect(server, "later"), QuarantineCause.RESTORED);
	}

	private QuorumLockManager connect(EtcdServer server, String instance) {
		return this.clients.closeLater(EtcdLocks.connect(PatientSettings.of("shop", instance, 1),
				this.clients.settings(server.uri()), RecordNodeSettings.defaults()));
	}

	private static void awaitHealth(QuorumLockManager manager, Predicate<NodeHealth> condition) {
		Await.sparinglyUntil("the health has changed",
				() -> condition.test(manager.health().toCompletableFuture().join().nodes().get(0)));
	}

	private static void assertQuarantine(QuorumLockManager manager, QuarantineCause cause) {
		assertThatExceptionOfType(QuorumUnavailableException.class).isThrownBy(() -> manager.tryAcquire(JOB))
			.withMessageContaining(cause.phrase());
	}

}
