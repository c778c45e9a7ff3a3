package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.quorumlock.FencingToken;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.SimulatedHost;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockLog}, on virtual time.
 */
class LockLogTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final Cluster cluster = new Cluster(new World(1), 3);

	private final Client client = this.cluster.client();

	private final RecordedLog log = new RecordedLog(LockLog.class.getName());

	@AfterEach
	void close() {
		this.log.close();
	}

	@Test
	void lossIsAWarningWithItsFields() {
		Call call = new Call(this.client);
		this.cluster.pass(SECOND);
		FencingToken token = call.lease().fencingToken();
		this.cluster.hosts().forEach(SimulatedHost::stop);
		this.cluster.pass(Duration.ofSeconds(40));
		assertThat(this.log.lines()).singleElement()
			.asString()
			.matches("WARN Lost lock 'orders/42' with token " + token
					+ ", held for \\d+ ms: it could not be renewed in the store in time "
					+ "\\(node-0, node-1, node-2 did not confirm it\\)\\. Another caller may get the lock .*");
		assertThat(this.log.lastFields()).isEqualTo(Map.of("lock", "orders", "key", "42", "token", token.value(),
				"instance", "client-1", "cause", "not_renewed"));
	}

	@Test
	void onlyTheFirstHundredLossesOfAnOutageAreWarnings() {
		for (int i = 0; i < 120; i++) {
			new Call(this.client, LeaseRequest.of(LockName.of("orders", "key-" + i)));
		}
		this.cluster.pass(SECOND);
		this.cluster.hosts().forEach(SimulatedHost::stop);
		this.cluster.pass(Duration.ofSeconds(40));
		assertThat(this.log.warnings()).hasSize(100);
		assertThat(this.log.lines()).filteredOn((line) -> line.startsWith("DEBUG Lost lock")).hasSize(20);
	}

	@Test
	void listenerThatRunsOutOfMemoryCostsNoCall() {
		this.client.manager().engine().monitor().listen((event) -> {
			throw new OutOfMemoryError("logged, as this test wants it");
		});
		Call call = new Call(this.client);
		this.cluster.pass(SECOND);
		assertThat(call.lease().isHeld()).isTrue();
	}

	@Test
	void forcedReleaseIsAWarning() {
		Call call = new Call(this.client, LeaseRequest.of(LockName.of("orders")));
		this.cluster.pass(SECOND);
		this.client.manager().engine().monitor().forceRelease(LockName.of("orders"), call.lease().fencingToken());
		this.cluster.pass(SECOND);
		assertThat(this.log.lines()).singleElement()
			.asString()
			.startsWith("WARN Lost lock 'orders' with token ")
			.contains(": it was taken away by an operator. ");
		assertThat(this.log.lastFields()).containsEntry("cause", "forced").doesNotContainKey("key");
	}

	@Test
	void heldLocksExceptRolesAreNamedWhenTheManagerIsClosed() {
		Call call = new Call(this.client);
		this.client.manager()
			.engine()
			.coordination()
			.acquire(LeaseRequest.of(LockName.ofRole("any")), SECOND, (result) -> {
			});
		this.cluster.pass(SECOND);
		this.client.manager().engine().close(SECOND);
		this.cluster.pass(SECOND.multipliedBy(2));
		assertThat(this.log.lines()).singleElement()
			.asString()
			.matches("WARN Thread main still held lock 'orders/42' with token " + call.lease().fencingToken()
					+ " when the lock manager was closed: .* stays taken for 30 s unless it is released.*");
	}

	@Test
	void contentionIsNoWarning() {
		Call call = new Call(this.client);
		this.cluster.pass(SECOND);
		new Call(this.cluster.client());
		this.cluster.pass(SECOND);
		assertThat(this.log.lines()).singleElement()
			.asString()
			.matches("DEBUG Could not acquire lock 'orders/42' within \\d+ ms: contended");
		assertThat(this.log.lastFields())
			.isEqualTo(Map.of("lock", "orders", "key", "42", "instance", "client-2", "outcome", "contended"));
		call.lease().release();
		this.cluster.pass(SECOND);
		assertThat(this.log.lines()).hasSize(1);
	}

	@Test
	void lostAndRestoredQuorumAreLoggedOnce() {
		this.cluster.hosts().subList(0, 2).forEach(SimulatedHost::stop);
		for (int i = 0; i < 5; i++) {
			new Call(this.client, LeaseRequest.of("report"), SECOND);
			this.cluster.pass(SECOND.multipliedBy(3));
		}
		this.cluster.hosts().forEach(SimulatedHost::go);
		for (int i = 0; i < 2; i++) {
			this.cluster.pass(SECOND.multipliedBy(30));
			new Call(this.client, LeaseRequest.of("report-" + i), SECOND);
		}
		this.cluster.pass(SECOND.multipliedBy(3));
		assertThat(this.log.lines()).filteredOn((line) -> !line.startsWith("DEBUG"))
			.containsExactly(
					"WARN The lock store is unavailable, because it is down, too slow, overloaded or quarantined, "
							+ "or because it refuses this instance. "
							+ "Until it is back, calls for locks fail with a QuorumUnavailableException that gives the "
							+ "details. Unless another warning names the cause, check the store and the "
							+ "connection to it",
					"INFO The lock store is available again, and grants locks");
	}

	@Test
	void callsThatFailInAQuarantineAddNoWarning() {
		new Call(this.client);
		this.cluster.pass(SECOND);
		this.cluster.hosts().forEach((host) -> host.node().wipe());
		this.cluster.pass(Duration.ofSeconds(12));
		new Call(this.client, LeaseRequest.of("other"), SECOND);
		this.cluster.pass(SECOND.multipliedBy(3));
		assertThat(this.log.lines()).anyMatch((line) -> line.endsWith(" ms: unavailable"))
			.anyMatch((line) -> line.contains("It is quarantined"))
			.noneMatch((line) -> line.contains("The lock store is unavailable"));
	}

	@Test
	void callsThatFailForLackOfAConnectionAddNoWarning() {
		Ticker clock = this.client.process().clock();
		new LockLog("one", clock, new QuarantineLog(List.of(), 1, clock, (node) -> ""))
			.onEvent(new LeaseEvent.Refused(LockName.of("report"), SECOND, LeaseEvent.Reason.UNAVAILABLE));
		assertThat(this.log.lines()).singleElement().asString().startsWith("DEBUG");
	}

	@Test
	void callsThatFailAndSucceedInTurnAreReportedOnceInTenSeconds() {
		for (int i = 0; i < 75; i++) {
			this.cluster.hosts().forEach(SimulatedHost::stop);
			new Call(this.client, LeaseRequest.of("failing"), Duration.ofMillis(50));
			this.cluster.pass(Duration.ofMillis(100));
			this.cluster.hosts().forEach(SimulatedHost::go);
			new Call(this.client, LeaseRequest.of("succeeding", "" + i), SECOND);
			this.cluster.pass(Duration.ofMillis(100));
		}
		assertThat(this.log.lines()).filteredOn((line) -> !line.startsWith("DEBUG"))
			.extracting((line) -> line.substring(0, 4))
			.containsExactly("WARN", "INFO", "WARN", "INFO");
	}

	@Test
	void newServersAreNoWarningAndOneLineSaysWhenLocksAreGranted() {
		Cluster fresh = new Cluster(new World(2), 3);
		fresh.hosts().forEach((host) -> host.node().wipe());
		try (RecordedLog all = new RecordedLog("io.quorumlock.quorum")) {
			Client first = fresh.client();
			new Call(first, LeaseRequest.of("early"), SECOND);
			fresh.pass(Duration.ofSeconds(29));
			assertThat(all.lines()).filteredOn((line) -> !line.startsWith("DEBUG"))
				.singleElement()
				.asString()
				.matches("INFO Locks will be granted in 3[01] s at the latest\\. A new server waits .*");
			fresh.pass(Duration.ofSeconds(2));
			Call call = new Call(first, LeaseRequest.of("late"), SECOND);
			fresh.pass(SECOND);
			assertThat(call.lease().isHeld()).isTrue();
			assertThat(all.lines()).filteredOn((line) -> !line.startsWith("DEBUG"))
				.hasSize(2)
				.endsWith("INFO Locks are granted from now on");
		}
	}

	@Test
	void newServerBesideOlderOnesIsNamedWithoutAWarning() {
		Cluster grown = new Cluster(new World(2), 3);
		grown.host(0).node().wipe();
		new Call(grown.client());
		grown.pass(Duration.ofMinutes(1));
		assertThat(this.log.lines()).filteredOn((line) -> !line.startsWith("DEBUG"))
			.containsExactly(
					"INFO Lock node node-0 is new, or has restarted without its data. It begins to vote in 30 s");
	}

	@Test
	void quarantineThatTakesTheQuorumAwaySaysSo() {
		new Call(this.client);
		this.cluster.pass(SECOND);
		this.cluster.hosts().subList(0, 2).forEach((host) -> host.node().wipe());
		this.cluster.pass(Duration.ofSeconds(12));
		assertThat(this.log.warnings()).last()
			.asString()
			.contains("New locks fail for now, because 1 of the 3 nodes can vote, and 2 are needed");
	}

	@Test
	void leaseThatIsOnlyRetainedIsLostInSilence() {
		Call call = new Call(this.client, LeaseRequest.of("orders", "42").withRetain(Duration.ofMinutes(5)));
		this.cluster.pass(SECOND);
		call.lease().release();
		this.cluster.hosts().forEach(SimulatedHost::stop);
		this.cluster.pass(Duration.ofSeconds(40));
		assertThat(this.log.lines()).isEmpty();
	}

	@Test
	void nodeThatMayHaveForgottenIsAWarningUntilItVotesAgain() {
		new Call(this.client);
		this.cluster.pass(SECOND);
		this.cluster.host(0).node().wipe();
		this.cluster.pass(Duration.ofMinutes(2));
		String node = this.client.manager().engine().monitor().nodes().get(0).name();
		assertThat(this.log.lines()).containsExactly(
				"WARN Lock node " + node + " was restarted or replaced, so it may have forgotten locks. It is "
						+ "quarantined and grants no new locks for up to 21 s, until earlier locks have expired or "
						+ "been registered again. Locks still work, because 2 of the 3 nodes can vote, and 2 are "
						+ "needed. The quarantine ends by itself; its greatest length is lock.restart-guard. Unless "
						+ "you expected this, look for the cause in the log of the server",
				"INFO Lock node " + node + " has left its quarantine, and grants locks again");
		assertThat(this.log.lastFields()).isEqualTo(Map.of("node", node));
	}

}
