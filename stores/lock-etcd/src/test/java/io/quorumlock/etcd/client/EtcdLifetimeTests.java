package io.quorumlock.etcd.client;

import java.time.Duration;
import java.util.List;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.records.testing.ForwardingStore;
import io.quorumlock.records.testing.ShortProcesses;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that etcd ends sessions and quarantines while no instance is watching. */
@Installed("etcd")
@RealTime
class EtcdLifetimeTests {

	@RegisterExtension
	final Clients clients = new Clients();

	private final EtcdServer server = EtcdServer.shared();

	private final EtcdSettings settings = this.clients.settings(this.server.uri());

	private final ShortProcesses processes = new ShortProcesses(() -> new EtcdRecords(this.settings));

	@Test
	void recordEndsWithTheLifetimeOfItsLastWrite() {
		EtcdRecords store = this.clients.open(this.settings);
		String renewed = store.write(List.of(new Write("renewed", null, "text", 4000)), List.of())
			.versions()
			.get("renewed");
		long start = System.nanoTime();
		Written written = store.write(List.of(new Write("renewed", renewed, "text", TestTimeouts.LEASE_TIME.toMillis()),
				new Write("refused", "1", "text", 4001), new Write("short", null, "text", 4001),
				new Write("stays", null, "text")), List.of());
		Await.sparinglyUntil("the record is gone", () -> store.list("short", "").records().isEmpty());
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(4001));
		assertThat(store.read(List.of("renewed", "stays", RecordStore.MARKER)).records().keySet()).contains("stays")
			.containsAll(written.versions().keySet().stream().filter("renewed"::equals).toList());
	}

	@Test
	void shortProcessGetsTheLockThatAnotherHasLeftBehind() {
		this.processes.leaveTheLockBehind();
		System.out.println("The lock was free after " + this.processes.awaitTheLock());
		assertThat(this.processes.sinceLeftBehind()).isGreaterThan(ShortProcesses.LEASE);
	}

	@Test
	void shortProcessesSitOutAQuarantine() {
		this.processes.awaitTheLock();
		EtcdRecords store = this.clients.open(this.settings);
		store.publish("This shows that the store was used");
		ForwardingStore.empty(store);
		Duration waited = this.processes.awaitTheLock();
		System.out.println("The quarantine was over after " + waited);
		assertThat(waited).isGreaterThan(ShortProcesses.LEASE);
	}

}
