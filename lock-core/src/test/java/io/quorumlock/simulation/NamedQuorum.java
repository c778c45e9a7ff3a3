package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.settings.QuorumSettings;

/**
 * Redis servers that are separate from their names, and instances that all list the same
 * names. Each instance has its own idea of where a name leads, as with a cache of DNS.
 */
final class NamedQuorum {

	private static final long MILLI = ChangingQuorum.MILLI;

	final World world;

	final Duration guard;

	/** Where each name leads for an instance that starts now. */
	final List<Server> addresses = new ArrayList<>();

	/** The instances that have been neither killed nor stopped. */
	final List<Instance> instances = new ArrayList<>();

	/** Receives each new server. */
	Consumer<Server> onServer = (server) -> {
	};

	Participation participation = Participation.TAKES_PART;

	boolean isDeaf;

	private final MovingServerHistories variant;

	private int servers;

	private int started;

	NamedQuorum(World world, MovingServerHistories variant, Duration guard) {
		this.world = world;
		this.variant = variant;
		this.guard = guard;
	}

	void addNodes(int count) {
		Stream.generate(this::newServer).limit(count).forEach(this.addresses::add);
	}

	/** Starts an empty server, to which no name leads yet. */
	Server newServer() {
		Server server = new Server(this.variant.node(this.servers++, new SimulatedClock(this.world, 1, 0)));
		this.onServer.accept(server);
		return server;
	}

	/** Starts an instance, which is nearer to some nodes than to others. */
	Instance start(String namespace) {
		SimulatedProcess process = new SimulatedProcess("client-" + this.started++, this.world,
				new SimulatedClock(this.world, 1, 0));
		List<NamedConnection> connections = IntStream.range(0, this.addresses.size())
			.mapToObj((node) -> new NamedConnection("redis-" + node, this.addresses.get(node), this.world, process,
					this.participation))
			.toList();
		for (NamedConnection connection : connections) {
			connection.latency = this.world.random().nextBoolean() ? MILLI : 8 * MILLI;
			connection.others = connections.stream().filter((other) -> other != connection).toList();
			connection.isDeaf = this.isDeaf;
		}
		QuorumSettings usual = QuorumSettings.defaults(namespace, process.toString(),
				QuorumSettings.majority(connections.size()));
		QuorumSettings settings = new QuorumSettings(namespace, usual.instanceId(), usual.quorum(), this.guard,
				usual.waitTime(), usual.maxHold(), usual.nodeTimeout(), usual.drift(), usual.retry(), this.guard)
			.withStoreTimeout(Duration.ofSeconds(2));
		Instance instance = new Instance(process, connections, this.variant.engine(connections, settings, process));
		process.execute(() -> connections.forEach(NamedConnection::connect));
		this.instances.add(instance);
		return instance;
	}

	/** Shuts an instance down without waiting for its holders. */
	void stop(Instance instance) {
		this.world.note(() -> instance.process() + " shuts down");
		this.instances.remove(instance);
		instance.process().retire();
		instance.process().run(() -> instance.engine().close(Duration.ZERO).thenRun(instance.process()::kill));
	}

	void kill(Instance instance) {
		this.instances.remove(instance);
		instance.process().kill();
	}

	/** Ends a server's process, which its clients notice after the given time. */
	void crash(Server server, long noticedAfter) {
		this.world.note(() -> server.run() + " crashes");
		server.host.crash();
		this.instances.stream()
			.flatMap((instance) -> instance.connections().stream())
			.filter((connection) -> connection.server == server)
			.forEach((connection) -> connection.lose(noticedAfter));
	}

	/** Lets a name lead to a server, for new instances and for all running ones. */
	void point(int node, Server server) {
		this.addresses.set(node, server);
		this.instances.forEach((instance) -> instance.connections().get(node).address = server);
	}

	/** A machine with a Redis server. */
	final class Server {

		final SimulatedRedisNode node;

		final SimulatedHost host;

		private final int number = NamedQuorum.this.servers;

		private int restarts;

		private Server(SimulatedRedisNode node) {
			this.node = node;
			this.host = new SimulatedHost(node);
		}

		String run() {
			return "server-" + this.number + "." + this.restarts;
		}

		/** Starts another process after a crash. */
		void restart(boolean withData) {
			this.restarts++;
			this.host.restart(withData);
		}

	}

	record Instance(SimulatedProcess process, List<NamedConnection> connections, LockEngine engine) {

		/** Returns whether this instance would count a new grant of a node. */
		boolean counts(int node) {
			return this.connections.get(node).connected() && !this.engine.monitor().nodes().get(node).quarantined();
		}

	}

}
