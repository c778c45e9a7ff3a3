package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;

/** Leads to the first node of a cluster, over a connection that a test can break. */
final class UnsteadyNode implements LeaseNode {

	Duration roundTrip = Duration.ofMillis(1);

	/** Whether every batch is lost. */
	boolean isBroken;

	/** The batch with such an operation breaks the connection, and sticks in it. */
	Predicate<Operation> sticks = (operation) -> false;

	/** The node answers such an operation with a failure, and does not run it. */
	Predicate<Operation> fails = (operation) -> false;

	private final Cluster cluster;

	private final Client client;

	private long connection = 1;

	private Runnable stuck;

	private Runnable onConnected;

	UnsteadyNode(Cluster cluster, Client client) {
		this.cluster = cluster;
		this.client = client;
	}

	/** Opens a new connection without telling the engine. */
	void replaceConnection() {
		this.isBroken = false;
		this.connection++;
	}

	void reconnect() {
		replaceConnection();
		this.onConnected.run();
	}

	boolean hasStuckBatch() {
		return this.stuck != null;
	}

	void deliverStuckBatch() {
		this.stuck.run();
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
		long sentOn = this.connection;
		if (!hasStuckBatch() && operations.stream().anyMatch(this.sticks)) {
			this.isBroken = true;
			this.stuck = () -> run(operations, sentOn);
		}
		BatchResult outcome = this.isBroken ? new Answer.Unanswered("connection lost") : run(operations, sentOn);
		this.cluster.world()
			.schedule(this.roundTrip.toNanos(), () -> this.client.process().execute(() -> result.accept(outcome)));
	}

	private BatchResult run(List<Operation> operations, long sentOn) {
		return new BatchResult.Answered(operations.stream()
			.map((operation) -> this.fails.test(operation) ? new Answer.Failed("lock wait timeout")
					: this.cluster.host(0).node().run(List.of(operation), sentOn).getFirst())
			.toList());
	}

	@Override
	public void subscribe(String channel, Consumer<String> messages) {
	}

}
