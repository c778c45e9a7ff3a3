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
import io.quorumlock.quorum.engine.EngineAssembly;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.World;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A checkpoint needs a node that has just returned, and has no session of the holder. */
class ReturnedNodeCheckpointTests {

	private final Cluster cluster = new Cluster(new World(1), 3);

	private final Client client = this.cluster.client();

	@ParameterizedTest
	@CsvSource({ "500, 1", "1500, 1", "1500, 20", "3000, 5", "8000, 1", "8000, 20" })
	void saveWaitsForTheSessionAndTheVote(int absentMillis, int roundTripMillis) {
		ReturningNode node = new ReturningNode(Duration.ofMillis(roundTripMillis));
		LockEngine engine = new EngineAssembly(
				List.of(node, this.client.connections().get(1), this.client.connections().get(2)),
				this.client.manager().engine().settings(), this.client.process().clock(), this.client.process(),
				this.client.process(), this.client.process())
			.engine();
		List<AcquireResult> results = new ArrayList<>();
		engine.acquire(LeaseRequest.of("orders"), Duration.ZERO, results::add);
		this.cluster.pass(Duration.ofMillis(100));
		CallerLease lease = ((AcquireResult.Acquired) results.getFirst()).lease();
		this.cluster.host(2).crash();
		this.client.connections().get(2).refuse();
		this.cluster.pass(Duration.ofMillis(absentMillis));

		node.isBack = true;
		node.onConnected.run();
		var saved = lease.checkpoint("position").saveAsync("42", Duration.ofHours(1)).toCompletableFuture();
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(saved).isCompleted();
	}

	/** Stands for the first node, and loses every batch until it is back. */
	private final class ReturningNode implements LeaseNode {

		private final Duration roundTrip;

		private boolean isBack;

		private Runnable onConnected;

		ReturningNode(Duration roundTrip) {
			this.roundTrip = roundTrip;
		}

		@Override
		public String name() {
			return "node-0";
		}

		@Override
		public void onConnected(Runnable listener) {
			this.onConnected = listener;
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> result) {
			Cluster cluster = ReturnedNodeCheckpointTests.this.cluster;
			Client client = ReturnedNodeCheckpointTests.this.client;
			BatchResult outcome = this.isBack ? new BatchResult.Answered(cluster.host(0).node().run(operations, 1))
					: new Answer.Unanswered("connection lost");
			cluster.world()
				.schedule(this.roundTrip.toNanos(), () -> client.process().execute(() -> result.accept(outcome)));
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
		}

	}

}
