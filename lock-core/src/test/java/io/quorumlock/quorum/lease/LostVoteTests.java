package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.LeaseRequest;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.quorum.engine.EngineAssembly;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedProcess;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Votes by which nodes no longer stand: were they counted, there could be two holders.
 */
class LostVoteTests {

	private static final LeaseRequest ORDER = LeaseRequest.of("orders", "42");

	private static final LeaseRequest ANOTHER = LeaseRequest.of("another");

	private static final Duration ROUND_TRIP = Duration.ofMillis(1);

	private final Cluster cluster = new Cluster(new World(1), 3);

	private final Client client = this.cluster.client();

	@Test
	void voteIsLostIfTheNodeForgetsTheSessionBeforeOthersHaveVoted() {
		this.client.connections().get(2).cut(true);
		this.cluster.host(1).stop();
		Call call = new Call(this.client);
		this.cluster.pass(ROUND_TRIP);
		this.cluster.host(0).node().expireOneSession();
		// By which it learns that the session has ended
		new Call(this.client, ANOTHER);
		this.cluster.pass(ROUND_TRIP.multipliedBy(2));
		this.cluster.host(1).go();
		this.cluster.pass(ROUND_TRIP.dividedBy(2));
		Call other = new Call(this.cluster.client());
		this.cluster.pass(ROUND_TRIP.multipliedBy(3));
		assertOneHolds(call, other);
	}

	@Test
	void messageAboutAVoteIsIgnoredAfterTheSessionWasReplaced() {
		Call former = new Call(this.cluster.client());
		this.cluster.pass(Duration.ofSeconds(1));
		// Waits in line on the first two nodes
		this.client.connections().get(1).deafen();
		this.client.connections().get(2).cut(true);
		List<LeaseNode> nodes = new ArrayList<>(this.client.connections());
		nodes.set(0, new LateMessages(nodes.get(0), new ArrayList<>()));
		LockEngine engine = engine(nodes);
		List<AcquireResult> results = new ArrayList<>();
		engine.acquire(ORDER, Duration.ofMinutes(1), results::add);
		this.cluster.pass(Duration.ofMillis(60));
		// Both vote for it, and the first forgets that
		former.lease().release();
		this.cluster.pass(ROUND_TRIP);
		this.cluster.host(0).node().wipe();
		this.cluster.host(0).node().letVote();
		engine.acquire(ANOTHER, Duration.ZERO, results::add);
		// By a clock that is behind, so that the fence stays low
		Call other = new Call(this.cluster.client(new SimulatedClock(this.cluster.world(), 1, -60_000_000)));
		this.cluster.pass(Duration.ofSeconds(10));
		assertThat(other.lease().isHeld()).isTrue();
		assertThat(results).hasSize(1);
	}

	/** Or both would hold the lock for ever. */
	@Test
	void leaseThatNodesForgotAndGrantedToAnotherIsLostWhenTheyAreAskedAgain() {
		List<ForgetfulNode> nodes = this.client.connections().stream().map(ForgetfulNode::new).toList();
		List<AcquireResult> results = new ArrayList<>();
		engine(nodes).acquire(ORDER, Duration.ZERO, results::add);
		this.cluster.pass(ROUND_TRIP);
		nodes.subList(0, 2).forEach(ForgetfulNode::forget);
		this.cluster.pass(ROUND_TRIP);
		Call other = new Call(this.cluster.client());
		this.cluster.pass(Duration.ofHours(7));
		assertThat(other.lease().isHeld()).isTrue();
		assertThat(results).singleElement()
			.isInstanceOfSatisfying(AcquireResult.Acquired.class,
					(former) -> assertThat(former.lease().isHeld()).isFalse());
	}

	private LockEngine engine(List<? extends LeaseNode> nodes) {
		SimulatedProcess process = this.client.process();
		return new EngineAssembly(nodes, this.client.manager().engine().settings(), process.clock(), process, process,
				process)
			.engine();
	}

	private static void assertOneHolds(Call one, Call other) {
		assertThat(List.of(one, other)).filteredOn((call) -> call.result() instanceof AcquireResult.Acquired)
			.filteredOn((call) -> call.lease().isHeld())
			.hasSize(1);
	}

	/**
	 * A node that may lose its grants and yet keep the sessions, as some are on disk and
	 * some are not.
	 */
	private static final class ForgetfulNode implements LeaseNode {

		private final LeaseNode node;

		private final List<Operation> lost = new ArrayList<>();

		ForgetfulNode(LeaseNode node) {
			this.node = node;
		}

		void forget() {
			this.node.submit(this.lost, (batch) -> {
			});
		}

		@Override
		public String name() {
			return this.node.name();
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> result) {
			for (Operation operation : operations) {
				if (operation instanceof Operation.Acquire acquire) {
					this.lost.add(new Operation.Release(acquire.session(), acquire.lease(), acquire.name()));
				}
			}
			this.node.submit(operations, result);
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
			this.node.subscribe(channel, messages);
		}

	}

	/**
	 * A node whose messages arrive after its next refusal.
	 */
	private record LateMessages(LeaseNode node, List<Runnable> messages) implements LeaseNode {

		@Override
		public String name() {
			return this.node.name();
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> result) {
			this.node.submit(operations, (batch) -> {
				result.accept(batch);
				if (((BatchResult.Answered) batch).answers().stream().anyMatch(Answer.Taken.class::isInstance)) {
					this.messages.forEach(Runnable::run);
					this.messages.clear();
				}
			});
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
			this.node.subscribe(channel, (text) -> this.messages.add(() -> messages.accept(text)));
		}

	}

}
