package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.RoleLease;
import io.quorumlock.quorum.queue.CountingClient;
import io.quorumlock.testkit.Cases;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What a holder learns if a node loses grants and keeps its sessions. */
class VoteCheckTests {

	private static final LeaseRequest ORDER = LeaseRequest.of("orders", "42");

	private static final Duration LEASE_TIME = Duration.ofSeconds(30);

	private static final Duration MOMENT = Duration.ofMillis(100);

	private final List<Operation.CheckGrant> checks = new ArrayList<>();

	private int longestSlice;

	private int regrants;

	private Cluster cluster;

	private Cluster.Client holder;

	private Cluster.Client rival;

	@ParameterizedTest
	@CsvSource({ "1, 0, true", "1, 0, false", "1, 95, true", "1, 95, false", "3, 0, true", "3, 0, false", "3, 95, true",
			"3, 95, false" })
	void holderLearnsOfARivalWithinThreeRenewals(int nodes, int secondsHeld, boolean rivalStillHolds) {
		start(nodes);
		Runnable failover = replicas(nodes / 2 + 1);
		Lease lease = take(this.holder, ORDER);
		this.cluster.pass(Duration.ofSeconds(secondsHeld));
		failover.run();

		Lease other = take(this.rival, ORDER);
		if (!rivalStillHolds) {
			other.release();
		}
		this.cluster.pass(Duration.ofSeconds((secondsHeld == 0) ? 22 : 33));

		assertThat(lease.isHeld()).isFalse();
		assertThat(other.isHeld()).isEqualTo(rivalStillHolds);
	}

	@ParameterizedTest
	@CsvSource({ "false, true", "false, false", "true, true" })
	void laterHolderWinsIfAQuarantineBeginsBeforeTheCheck(boolean isOnlyKept, boolean rivalStillHolds) {
		start(1);
		Runnable failover = replicas(1);
		Lease lease = take(this.holder, ORDER.withMinHold(Duration.ofHours(1)));
		if (isOnlyKept) {
			lease.release();
		}
		failover.run();
		Lease other = take(this.rival, ORDER);
		if (!rivalStillHolds) {
			other.release();
			this.cluster.pass(MOMENT);
		}

		this.rival.connections().get(0).cut(true);
		this.cluster.host(0).restart(true);
		this.cluster.pass(Duration.ofSeconds(12));
		assertThat(lease.isHeld()).isFalse();

		this.rival.connections().get(0).cut(false);
		this.cluster.pass(Duration.ofMinutes(2));
		assertThat(other.isHeld()).isEqualTo(rivalStillHolds);
	}

	@Test
	void leaseWithSeveralKeysIsLostWithOneOfThemAndLeavesNoGrant() {
		start(1);
		Runnable failover = replicas(1);
		Lease lease = take(this.holder,
				LeaseRequest.of(new LockName("orders", List.of("41", "42", "43"), ORDER.lock().scope())));
		failover.run();
		take(this.rival, ORDER).release();

		this.cluster.pass(LEASE_TIME);

		assertThat(lease.isHeld()).isFalse();
		assertThat(node(0).owned()).isEmpty();
	}

	@Test
	void missingGrantIsRestoredIfNobodyElseHasHadTheLock() {
		start(1);
		Runnable failover = replicas(1);
		Lease lease = take(this.holder, ORDER);
		failover.run();

		this.cluster.pass(LEASE_TIME);

		assertThat(lease.isHeld()).isTrue();
		assertTaken();
	}

	@Test
	void lockThatIsKeptForItsMinimumIsRestoredAndEndsOnTime() {
		start(1);
		Runnable failover = replicas(1);
		take(this.holder, ORDER.withMinHold(Duration.ofMinutes(2))).release();
		failover.run();

		this.cluster.pass(LEASE_TIME);
		assertTaken();
		this.cluster.pass(Duration.ofSeconds(89));
		assertTaken();
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(take(this.rival, ORDER).isHeld()).isTrue();
	}

	@Test
	void checksKeepAHandOverAndRestoreTheGrantOfTheSuccessor() {
		start(1);
		Lease lease = take(this.holder, ORDER);
		this.cluster.pass(LEASE_TIME);
		new RoleLease((CallerLease) lease).handOver("client-2", Duration.ofMinutes(5), () -> {
		});
		this.cluster.pass(LEASE_TIME.multipliedBy(2));
		Runnable failover = replicas(1);
		Lease successor = take(this.rival, ORDER);
		failover.run();

		this.cluster.pass(Duration.ofMinutes(10));

		assertThat(successor.isHeld()).isTrue();
		assertThat(node(0).owned()).singleElement().extracting(node(0)::holder).isEqualTo("client-2");
	}

	@Test
	void lostVoteIsNotMendedWhileTheNextNodeIsUnchecked() {
		start(3);
		Runnable failover = replicas(2);
		Lease lease = take(this.holder, ORDER);
		failover.run();
		take(this.rival, ORDER).release();

		node(1).answersChecks = false;
		this.cluster.pass(Duration.ofMinutes(2));
		assertThat(lease.isHeld()).as("silence costs no vote").isTrue();

		node(1).answersChecks = true;
		this.cluster.pass(Duration.ofSeconds(11));
		assertThat(lease.isHeld()).isFalse();
	}

	@Test
	void voteThatAFailedAttemptHasCostIsMendedAfterAQuorumHasConfirmedTheLease() {
		start(3);
		Runnable failover = replicas(1);
		Lease lease = take(this.holder, ORDER);
		failover.run();
		assertTaken();

		this.cluster.pass(Duration.ofSeconds(70));
		this.cluster.host(2).crash();
		this.cluster.pass(Duration.ofMinutes(5));

		assertThat(lease.isHeld()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "1, true", "1, false", "3, true", "3, false" })
	void leaseSurvivesARollingRestartWhileARivalKeepsAsking(int nodes, boolean withData) {
		start(nodes);
		Lease lease = take(this.holder, ORDER);
		new Call(this.rival, ORDER, Duration.ofHours(1));
		this.cluster.pass(LEASE_TIME);
		this.regrants = 0;

		for (SimulatedHost host : this.cluster.hosts()) {
			host.crash();
			this.cluster.pass(Duration.ofSeconds(2));
			host.restart(withData);
			this.cluster.pass(Duration.ofSeconds(45));
		}
		this.cluster.pass(Duration.ofMinutes(2));

		assertThat(lease.isHeld()).isTrue();
		assertThat(this.regrants).as("one for each restart").isEqualTo(nodes);
	}

	@Test
	void lockThatIsShorterThanTheTimeBetweenTwoRenewalsIsNeverChecked() {
		start(3);
		for (int call = 0; call < 50; call++) {
			Lease lease = take(this.holder, ORDER);
			this.cluster.pass(Duration.ofSeconds(8));
			lease.release();
			this.cluster.pass(MOMENT);
		}

		assertThat(this.checks).isEmpty();
	}

	@Test
	void eachOfManyLeasesIsCheckedOnceInALeaseTimeInSlices() {
		start(1);
		int leases = Cases.count(2000, 10_000);
		IntStream.range(0, leases).forEach((key) -> new Call(this.holder, LeaseRequest.of("orders", "" + key)));
		this.cluster.pass(LEASE_TIME);
		this.checks.clear();

		this.cluster.pass(LEASE_TIME.multipliedBy(10));

		assertThat(this.checks.stream().collect(Collectors.groupingBy(Operation::name, Collectors.counting())).values())
			.hasSize(leases)
			.allMatch((count) -> count >= 9 && count <= 11);
		assertThat(this.longestSlice).isEqualTo(256);
		assertThat(this.regrants).as("a touch would ignore a higher token").isZero();
	}

	@Test
	void otherStoresAreNotChecked() {
		Cluster others = new Cluster(new World(1), 1);
		CountingClient client = new CountingClient(others, "holder");
		Call call = new Call(client.client());

		others.pass(Duration.ofMinutes(5));

		assertThat(call.lease().isHeld()).isTrue();
		assertThat(client.count(Operation.CheckGrant.class)).isZero();
	}

	private void start(int nodes) {
		this.cluster = new Cluster(new World(1), nodes, Node::new);
		this.holder = this.cluster.client();
		this.rival = this.cluster.client();
		Stream.of(this.holder, this.rival)
			.forEach((client) -> client.connections().forEach((connection) -> connection.hidesFailovers = true));
	}

	private Node node(int index) {
		return (Node) this.cluster.host(index).node();
	}

	/**
	 * Returns a task that sets the names on the first nodes back to what they are now.
	 */
	private Runnable replicas(int nodes) {
		var copies = IntStream.range(0, nodes).mapToObj((index) -> Map.copyOf(node(index).names)).toList();
		return () -> IntStream.range(0, nodes).forEach((index) -> {
			node(index).names.clear();
			node(index).names.putAll(copies.get(index));
		});
	}

	private Lease take(Cluster.Client client, LeaseRequest request) {
		Call call = new Call(client, request);
		this.cluster.pass(MOMENT);
		return call.lease();
	}

	private void assertTaken() {
		assertThat(new Call(this.rival, ORDER).after(this.cluster, MOMENT)).isInstanceOf(AcquireResult.Contended.class);
	}

	private final class Node extends SimulatedRedisNode {

		private boolean answersChecks = true;

		Node(SimulatedClock clock) {
			super(clock);
		}

		@Override
		public List<Answer> run(List<Operation> operations, long connection) {
			int before = VoteCheckTests.this.checks.size();
			List<Answer> answers = operations.stream().map((operation) -> run(operation, connection)).toList();
			VoteCheckTests.this.longestSlice = Math.max(VoteCheckTests.this.longestSlice,
					VoteCheckTests.this.checks.size() - before);
			return answers;
		}

		private Answer run(Operation operation, long connection) {
			VoteCheckTests.this.regrants += (operation instanceof Operation.Regrant) ? 1 : 0;
			if (operation instanceof Operation.CheckGrant check) {
				VoteCheckTests.this.checks.add(check);
				if (!this.answersChecks) {
					return new Answer.Failed("refused: OOM");
				}
			}
			return super.run(List.of(operation), connection).get(0);
		}

	}

}
