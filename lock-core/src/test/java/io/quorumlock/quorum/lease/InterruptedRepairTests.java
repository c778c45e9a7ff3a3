package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A holder loses its connection while it registers its lock again on a store that has
 * lost its data.
 */
class InterruptedRepairTests {

	private final Cluster cluster = new Cluster(new World(1), 1);

	private final Client client = this.cluster.client();

	static Stream<Arguments> interruptions() {
		return Stream.of(Operation.Open.class, Operation.Regrant.class)
			.flatMap((step) -> Stream.of(Arguments.of(step, false), Arguments.of(step, true)));
	}

	@ParameterizedTest
	@MethodSource("interruptions")
	void repairGoesOnWithTheNextConnection(Class<? extends Operation> step, boolean reconnectsFirst) {
		BreakingNode node = holdLock();
		node.breaksAt = step;
		this.cluster.host(0).node().wipe();
		node.reconnect();
		this.cluster.pass(Duration.ofMillis(20));
		assertThat(this.cluster.host(0).node().assigned()).isEmpty();

		if (reconnectsFirst) {
			node.reconnect();
		}
		failLostBatches(node);
		if (!reconnectsFirst) {
			this.cluster.pass(Duration.ofMillis(20));
			node.reconnect();
		}
		this.cluster.pass(Duration.ofMillis(100));
		assertThat(this.cluster.host(0).node().assigned()).hasSize(1);
	}

	/**
	 * A proxy or a busy server may still run the requests of a connection that the holder
	 * has given up. They must not move the lock to a session that nobody renews.
	 */
	@Test
	void lateRequestsOfALostConnectionLeaveTheLockTaken() {
		BreakingNode node = holdLock();
		node.losesRepairs = true;
		this.cluster.host(0).node().wipe();
		node.reconnect();
		this.cluster.pass(Duration.ofMillis(20));

		node.losesRepairs = false;
		failLostBatches(node);
		this.cluster.pass(Duration.ofMillis(20));
		node.reconnect();
		this.cluster.pass(Duration.ofMillis(100));
		assertThat(this.cluster.host(0).node().assigned()).hasSize(1);

		assertThat(node.late).isNotEmpty().allSatisfy(Runnable::run);
		this.cluster.pass(Duration.ofMinutes(2));
		assertThat(Contender.joining(this.cluster).ask("orders")).isInstanceOf(AcquireResult.Contended.class);
	}

	private BreakingNode holdLock() {
		BreakingNode node = new BreakingNode(this.client.connections().get(0));
		Contender.withFirstNode(this.cluster, this.client, node).hold("orders");
		return node;
	}

	private void failLostBatches(BreakingNode node) {
		node.lost.forEach((result) -> this.client.process()
			.execute(() -> result.accept(new Answer.Unanswered("connection lost"))));
	}

	/** Loses every batch from a certain operation on, until it is connected again. */
	private static final class BreakingNode implements LeaseNode {

		private final LeaseNode node;

		private final List<Consumer<BatchResult>> lost = new ArrayList<>();

		/** Delivers the lost batches after all. */
		private final List<Runnable> late = new ArrayList<>();

		private Class<? extends Operation> breaksAt;

		/**
		 * Whether a renewal gets a new connection, on which the batches that open a
		 * session or restore a grant are lost.
		 */
		private boolean losesRepairs;

		private boolean isBroken;

		private Runnable onConnected;

		BreakingNode(LeaseNode node) {
			this.node = node;
		}

		void reconnect() {
			this.isBroken = false;
			this.onConnected.run();
		}

		@Override
		public String name() {
			return this.node.name();
		}

		@Override
		public void onConnected(Runnable listener) {
			this.onConnected = listener;
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> result) {
			if (this.breaksAt != null && operations.stream().anyMatch(this.breaksAt::isInstance)) {
				this.breaksAt = null;
				this.isBroken = true;
			}
			if (this.losesRepairs && operations.stream().anyMatch(Operation.Renew.class::isInstance)) {
				reconnect();
			}
			boolean repairs = operations.stream()
				.anyMatch((operation) -> operation instanceof Operation.Open || operation instanceof Operation.Regrant);
			if (this.isBroken || (this.losesRepairs && repairs)) {
				this.lost.add(result);
				this.late.add(() -> this.node.submit(operations, (ignored) -> {
				}));
			}
			else {
				this.node.submit(operations, result);
			}
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
			this.node.subscribe(channel, messages);
		}

	}

}
