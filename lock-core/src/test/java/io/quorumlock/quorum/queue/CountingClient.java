package io.quorumlock.quorum.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedConnection;
import io.quorumlock.simulation.SimulatedHost;
import io.quorumlock.simulation.SimulatedProcess;
import io.quorumlock.simulation.Weather;
import io.quorumlock.time.Ticker;

/** A client of a simulated cluster that records what it sends to the first node. */
public final class CountingClient {

	private final List<Operation> sent = new ArrayList<>();

	private final Cluster.Client client;

	private Duration roundTrip = Duration.ofMillis(1);

	public CountingClient(Cluster cluster, String id) {
		this(cluster, id, UnaryOperator.identity());
	}

	/** Creates a client whose engine reads the clocks through a wrapper. */
	CountingClient(Cluster cluster, String id, UnaryOperator<Ticker> wrapper) {
		SimulatedClock clock = new SimulatedClock(cluster.world(), 1, 0);
		SimulatedProcess process = new SimulatedProcess(id, cluster.world(), clock);
		List<SimulatedConnection> connections = new ArrayList<>();
		for (SimulatedHost host : cluster.hosts()) {
			connections.add(
					new SimulatedConnection("node-" + connections.size(), cluster.world(), process, host, new Delay()));
		}
		List<LeaseNode> nodes = new ArrayList<>(connections);
		nodes.set(0, new Recorder(connections.get(0)));
		QuorumSettings settings = QuorumSettings.defaults("test", id, QuorumSettings.majority(nodes.size()));
		this.client = new Cluster.Client(process, connections,
				new QuorumLockManager(nodes, settings, wrapper.apply(clock), process, process, process));
	}

	public Cluster.Client client() {
		return this.client;
	}

	public void setRoundTrip(Duration roundTrip) {
		this.roundTrip = roundTrip;
	}

	public void loseAllMessages() {
		this.client.connections().forEach(SimulatedConnection::deafen);
	}

	public long count(Class<? extends Operation> type) {
		return this.sent.stream().filter(type::isInstance).count();
	}

	public void resetCounts() {
		this.sent.clear();
	}

	private final class Delay implements Weather {

		@Override
		public long delayNanos() {
			return CountingClient.this.roundTrip.toNanos() / 2;
		}

		@Override
		public boolean loses(boolean request) {
			return false;
		}

	}

	private final class Recorder implements LeaseNode {

		private final LeaseNode node;

		Recorder(LeaseNode node) {
			this.node = node;
		}

		@Override
		public String name() {
			return this.node.name();
		}

		@Override
		public boolean answersInOrder() {
			return this.node.answersInOrder();
		}

		@Override
		public void onConnected(Runnable listener) {
			this.node.onConnected(listener);
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> result) {
			CountingClient.this.sent.addAll(operations);
			this.node.submit(operations, result);
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
			this.node.subscribe(channel, messages);
		}

	}

}
