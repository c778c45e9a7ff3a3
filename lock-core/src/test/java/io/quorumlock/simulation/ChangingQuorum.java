package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.NodeHealth;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.status.NodeSyncStatus;

/**
 * Redis servers, and instances that may each list other servers. All times have their
 * default values.
 */
final class ChangingQuorum {

	static final long MILLI = 1_000_000;

	static final long SECOND = 1000 * MILLI;

	/** How often an instance reads the node sets of the other instances. */
	private static final long REGISTRATION = 15 * SECOND;

	final World world;

	final List<Server> servers = new ArrayList<>();

	/** The instances that are running. */
	final List<Instance> instances = new ArrayList<>();

	private final NodeChangeHistories variant;

	private final long latency;

	private int started;

	/** Whether each instance has its own names for the servers, as behind proxies. */
	boolean hasAliases;

	ChangingQuorum(World world, NodeChangeHistories variant, long latency) {
		this.world = world;
		this.variant = variant;
		this.latency = latency;
	}

	List<Server> addServers(int count) {
		return Stream.generate(() -> {
			SimulatedRedisNode node = this.variant.node(this.servers.size(), clock());
			Server server = new Server("redis-" + this.servers.size(), node, new SimulatedHost(node));
			this.servers.add(server);
			return server;
		}).limit(count).toList();
	}

	/**
	 * Starts an instance.
	 * @param copies {@code false} for an instance of 1.0-rc2, which knows no marks
	 */
	Instance start(List<Server> listed, int quorum, boolean copies) {
		Instance instance = new Instance(listed, quorum, copies);
		this.world.note(() -> "%s starts with %d of %s".formatted(instance.process, quorum, listed));
		this.instances.add(instance);
		return instance;
	}

	void stop(Instance instance) {
		instance.process.retire();
		instance.process.run(() -> EngineAccess.end(instance.engine));
		this.world.runFor(100 * MILLI);
		kill(instance);
	}

	void kill(Instance instance) {
		instance.process.kill();
		this.instances.remove(instance);
	}

	private SimulatedClock clock() {
		return new SimulatedClock(this.world, 1, this.world.random().nextLong(-4_000_000, 4_000_000));
	}

	record Server(String name, SimulatedRedisNode node, SimulatedHost host) {

		/** Stores values that a pass copies before it comes to any other. */
		void fill(int count) {
			NameRecord.Value value = new NameRecord.Value(new SavedValue(1, 0, "1 1"), 1L << 42);
			IntStream.range(0, count).forEach((each) -> this.node.put("page/sim/a" + each, value));
		}

		@Override
		public String toString() {
			return this.name;
		}

	}

	final class Instance {

		final SimulatedProcess process;

		final List<Server> listed;

		final List<SimulatedConnection> connections = new ArrayList<>();

		final List<Line> lines = new ArrayList<>();

		final LockEngine engine;

		private Instance(List<Server> listed, int quorum, boolean copies) {
			World home = ChangingQuorum.this.world;
			this.process = new SimulatedProcess("client-" + ChangingQuorum.this.started++, home, clock());
			this.listed = listed;
			for (Server server : listed) {
				Line line = new Line();
				this.lines.add(line);
				this.connections.add(copies ? new RedisConnection(this, server, line, quorum)
						: new SimulatedConnection(server.name(), home, this.process, server.host(), line));
			}
			this.connections.forEach((connection) -> connection.participate(Participation.TAKES_PART));
			this.engine = ChangingQuorum.this.variant.engine(this.connections,
					QuorumSettings.defaults("sim", this.process.toString(), quorum)
						.withStoreTimeout(Duration.ofSeconds(5)),
					this.process);
			this.connections.forEach(SimulatedConnection::reconnect);
		}

		/** Asks for the health, and returns the servers that it shows as in sync. */
		List<Server> inSync() {
			List<List<Server>> answers = new ArrayList<>();
			this.process.run(() -> this.engine.monitor().probe((health) -> {
				List<String> up = health.nodes().stream().filter(NodeHealth::up).map(NodeHealth::node).toList();
				answers.add(this.listed.stream()
					.filter((each) -> up.contains(nameOf(each)) && status(each).inSync())
					.toList());
			}));
			for (int i = 0; i < 600 && answers.isEmpty(); i++) {
				ChangingQuorum.this.world.runFor(10 * MILLI);
			}
			return answers.isEmpty() ? List.of() : answers.get(0);
		}

		NodeSyncStatus status(Server server) {
			return this.engine.monitor().syncStatus().getOrDefault(nameOf(server), new NodeSyncStatus(false, ""));
		}

		private String nameOf(Server server) {
			return this.connections.get(this.listed.indexOf(server)).name();
		}

		private PeerNodeSet nodeSet(int quorum) {
			Map<String, String> used = this.listed.stream()
				.filter((server) -> !server.host().isDown())
				.collect(Collectors.toMap(Server::name, Server::name));
			return PeerNodeSet.of(this.process.toString(), PeerNodeSet.TODAY, quorum, used);
		}

	}

	/** The network between one instance and one server. */
	final class Line implements Weather {

		/** An additional delay of the next message. */
		long nextDelay;

		/** An additional delay of every message. */
		long distance;

		/** Whether all messages are lost, even the answers that are on their way. */
		boolean isCut;

		@Override
		public long delayNanos() {
			long delay = this.nextDelay + this.distance
					+ ChangingQuorum.this.world.random().nextLong(1, ChangingQuorum.this.latency);
			this.nextDelay = 0;
			return delay;
		}

		@Override
		public boolean loses(boolean request) {
			return this.isCut;
		}

	}

	private final class RedisConnection extends SimulatedRedisConnection {

		private final Instance owner;

		private final int quorum;

		RedisConnection(Instance owner, Server server, Line line, int quorum) {
			super(server.name(), ChangingQuorum.this.world, owner.process, server.host(), line);
			this.owner = owner;
			this.quorum = quorum;
		}

		@Override
		public String name() {
			return ChangingQuorum.this.hasAliases ? super.name() + "." + this.owner.process : super.name();
		}

		@Override
		public void watchNodeSets(BiConsumer<PeerNodeSet, List<PeerNodeSet>> listener) {
			listener.accept(this.owner.nodeSet(this.quorum),
					ChangingQuorum.this.instances.stream()
						.map((other) -> other.nodeSet(other.engine.settings().quorum()))
						.toList());
			this.owner.process.schedule(REGISTRATION, () -> watchNodeSets(listener));
		}

	}

}
