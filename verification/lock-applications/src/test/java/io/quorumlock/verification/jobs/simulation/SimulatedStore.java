package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedNode;
import io.quorumlock.simulation.World;
import io.quorumlock.time.Timers;

/** Nodes in memory that vote by the rules of production, and the network to them. */
final class SimulatedStore {

	private static final long LONGEST_TRIP_NANOS = 1_000_000;

	private final World world;

	private final List<SimulatedNode> nodes = new ArrayList<>();

	private final List<SimulatedClock> clocks = new ArrayList<>();

	private final List<Link> links = new ArrayList<>();

	private final List<Outage> outages = new ArrayList<>();

	private final Map<String, Integer> roundTrips = new HashMap<>();

	private long silentUntil;

	private long refusesSavesUntil = Long.MIN_VALUE;

	private BiConsumer<String, Operation> observer = (instance, operation) -> {
	};

	SimulatedStore(World world, int nodes) {
		this.world = world;
		for (int i = 0; i < nodes; i++) {
			this.clocks.add(new SimulatedClock(world, 1, 0));
			SimulatedNode node = new SimulatedNode(this.clocks.get(i));
			node.letVote();
			this.nodes.add(node);
		}
	}

	List<LeaseNode> connect(SimulatedProcess process) {
		List<Link> added = this.nodes.stream().map((node) -> new Link(process, node)).toList();
		this.links.addAll(added);
		return List.copyOf(added);
	}

	/** Tells an observer about each operation, at the moment when it is sent. */
	void observe(BiConsumer<String, Operation> observer) {
		this.observer = this.observer.andThen(observer);
	}

	/**
	 * Returns how many batches an instance has sent, apart from those that only keep up
	 * its sessions.
	 */
	int roundTripsOf(Instance instance) {
		return this.roundTrips.getOrDefault(instance.name(), 0);
	}

	private static boolean isCleanup(Operation operation) {
		return operation instanceof Operation.Renew || operation instanceof Operation.Heartbeat
				|| operation instanceof Operation.QueryStatus || operation instanceof Operation.Close;
	}

	/**
	 * Refuses saves at once, as a database does whose table of saved values is locked.
	 */
	void refuseSaves(Duration time) {
		this.refusesSavesUntil = this.world.now() + time.toNanos();
	}

	/** Sets the clocks forward, which is much quicker than letting months pass. */
	void stepClocks(Duration time) {
		this.clocks.forEach((clock) -> clock.step(time.toNanos() / 1000));
	}

	/** Ends all connections, and refuses new ones for a while. */
	void goDown(Duration time) {
		begin((link) -> true, time);
	}

	/** Does the same to one node. */
	void stopNode(int node, Duration time) {
		begin((link) -> link.node == this.nodes.get(node), time);
	}

	/** Lets a node that is down come back empty. */
	void emptyNode(int node) {
		this.nodes.get(node).wipe();
		this.nodes.get(node).restart();
	}

	/** Ends the connections of one instance, and refuses new ones for a while. */
	void cutOff(SimulatedProcess process, Duration time) {
		begin((link) -> link.process == process, time);
	}

	/** Goes down, and comes back empty. */
	void crash(Duration time) {
		goDown(time);
		this.nodes.forEach((node) -> {
			node.wipe();
			node.restart();
		});
	}

	/**
	 * Goes down, and comes back with nothing but the saved values, as PostgreSQL does.
	 */
	void loseLocks(Duration time) {
		goDown(time);
		this.nodes.forEach((node) -> {
			node.wipeExceptValues(
					(key) -> (key.startsWith("command") || key.startsWith("pause")) ? keepsPauses() : keepsRuns());
			node.restart();
		});
	}

	/** Exists to be replaced by a {@link Mutant}. */
	private boolean keepsPauses() {
		return true;
	}

	/** Exists to be replaced by a {@link Mutant}. */
	private boolean keepsRuns() {
		return true;
	}

	/** Keeps the connections, but runs what it receives only after a while. */
	void hang(Duration time) {
		this.silentUntil = Math.max(this.silentUntil, this.world.now() + time.toNanos());
	}

	private void begin(Predicate<Link> affects, Duration time) {
		Outage outage = new Outage(affects);
		this.links.stream().filter(affects).forEach((link) -> link.connection++);
		this.outages.add(outage);
		this.world.schedule(time.toNanos(), () -> {
			this.outages.remove(outage);
			this.links.stream().filter(affects).filter(Link::connected).forEach(Link::announce);
		});
	}

	/** Is a class rather than a record, because two outages are never equal. */
	private static final class Outage {

		private final Predicate<Link> affects;

		Outage(Predicate<Link> affects) {
			this.affects = affects;
		}

	}

	/** The connection of one process to one node, which keeps the order of batches. */
	private final class Link implements LeaseNode {

		private final World world = SimulatedStore.this.world;

		private final SimulatedProcess process;

		private final SimulatedNode node;

		private final Timers engine;

		private Runnable onConnected = () -> {
		};

		private long connection = 1;

		private long lastArrival;

		Link(SimulatedProcess process, SimulatedNode node) {
			this.process = process;
			this.node = node;
			this.engine = process.engineThread();
		}

		@Override
		public String name() {
			return "node-" + SimulatedStore.this.nodes.indexOf(this.node);
		}

		@Override
		public boolean connected() {
			return !this.process.isDead()
					&& SimulatedStore.this.outages.stream().noneMatch((outage) -> outage.affects.test(this));
		}

		@Override
		public void onConnected(Runnable listener) {
			this.onConnected = listener;
			if (connected()) {
				announce();
			}
		}

		void announce() {
			this.engine.execute(this.onConnected);
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> result) {
			operations.forEach((operation) -> SimulatedStore.this.observer.accept(this.process.name(), operation));
			if (!operations.stream().allMatch(SimulatedStore::isCleanup)) {
				SimulatedStore.this.roundTrips.merge(this.process.name(), 1, Integer::sum);
			}
			if (!connected()) {
				this.engine.execute(() -> result.accept(new Answer.NotSent("not connected")));
				return;
			}
			long sentOn = this.connection;
			Consumer<BatchResult> reply = (answer) -> this.engine.execute(() -> result
				.accept((this.connection == sentOn) ? answer : new Answer.Unanswered("the connection was closed")));
			travel(() -> {
				BatchResult answer = (this.connection == sentOn) ? new BatchResult.Answered(run(operations, sentOn))
						: null;
				travel(() -> reply.accept(answer));
			});
		}

		private List<Answer> run(List<Operation> operations, long sentOn) {
			if (this.world.now() >= SimulatedStore.this.refusesSavesUntil) {
				return this.node.run(operations, sentOn);
			}
			return operations.stream()
				.map((operation) -> (operation instanceof Operation.SaveValue)
						? new Answer.Failed("the table is locked") : this.node.run(List.of(operation), sentOn).get(0))
				.toList();
		}

		private void travel(Runnable arrival) {
			long now = this.world.now();
			this.lastArrival = Math.max(Math.max(this.lastArrival, SimulatedStore.this.silentUntil),
					now + this.world.random().nextLong(LONGEST_TRIP_NANOS));
			this.world.schedule(this.lastArrival - now, arrival);
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
			this.node.subscribe((other) -> other.equals(channel) && connected(),
					(other, text) -> travel(() -> this.engine.execute(() -> messages.accept(text))));
		}

	}

}
