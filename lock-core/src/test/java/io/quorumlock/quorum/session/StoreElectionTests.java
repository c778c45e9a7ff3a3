package io.quorumlock.quorum.session;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedNode;
import io.quorumlock.simulation.SimulatedProcess;
import io.quorumlock.simulation.World;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the renewals on a store whose elections take long, in virtual time. */
class StoreElectionTests {

	private final World world = new World(1);

	private final Cluster cluster = new Cluster(this.world, 1);

	private final SimulatedClock clock = new SimulatedClock(this.world, 1, 0);

	private final SimulatedProcess process = new SimulatedProcess("holder", this.world, this.clock);

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3, 4, 5, 6, 7, 8, 9 })
	void defaultLeaseOutlastsAnElectionWheneverItBegins(int second) {
		ElectingNode node = new ElectingNode(Duration.ofSeconds(27));
		Lease lease = acquire(node, Duration.ofSeconds(30));
		this.cluster.pass(Duration.ofSeconds(second));
		node.isElecting = true;
		this.cluster.pass(Duration.ofSeconds(23));
		node.isElecting = false;
		this.cluster.pass(Duration.ofSeconds(30));
		assertThat(lease.isHeld()).isTrue();
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			# election, lease time, time between renewals [s]
			0,  30, 10
			27, 30, 3
			27, 6,  2
			27, 15, 3
			27, 35, 8
			27, 45, 15
			""")
	void renewalsAreNoMoreFrequentThanAnElectionCallsFor(int election, int leaseTime, int interval) {
		ElectingNode node = new ElectingNode(Duration.ofSeconds(election));
		acquire(node, Duration.ofSeconds(leaseTime));
		this.cluster.pass(Duration.ofSeconds(100L * interval));
		assertThat(node.renewals).isBetween(95L, 105L);
	}

	private Lease acquire(LeaseNode node, Duration leaseTime) {
		QuorumSettings usual = QuorumSettings.defaults("shop", "holder", 1);
		QuorumSettings settings = new QuorumSettings("shop", "holder", 1, leaseTime, usual.waitTime(), null,
				usual.nodeTimeout(), usual.drift(), usual.retry(), Duration.ZERO)
			.withStoreTimeout(usual.storeTimeout());
		CompletableFuture<Lease> lease = new QuorumLockManager(List.of(node), settings, this.clock, this.process,
				this.process, this.process)
			.acquireAsync(LeaseRequest.of("job"))
			.toCompletableFuture();
		this.cluster.pass(Duration.ofMillis(100));
		assertThat(lease).isCompleted();
		return lease.join();
	}

	private final class ElectingNode implements LeaseNode {

		private final SimulatedNode node = new SimulatedNode(StoreElectionTests.this.clock);

		private final Duration election;

		private boolean isElecting;

		private long renewals;

		ElectingNode(Duration election) {
			this.election = election;
			this.node.letVote();
		}

		@Override
		public String name() {
			return "store";
		}

		@Override
		public Duration longestElection() {
			return this.election;
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> result) {
			this.renewals += operations.stream().filter(Operation.Renew.class::isInstance).count();
			BatchResult answer = this.isElecting ? new Answer.NotSent("there is no primary")
					: new BatchResult.Answered(this.node.run(operations, 1));
			StoreElectionTests.this.process.schedule(1_000_000, () -> result.accept(answer));
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
		}

	}

}
