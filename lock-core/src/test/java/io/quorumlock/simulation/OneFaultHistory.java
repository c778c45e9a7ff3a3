package io.quorumlock.simulation;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.simulation.ChangingQuorum.Instance;
import io.quorumlock.simulation.ChangingQuorum.Line;
import io.quorumlock.simulation.ChangingQuorum.Server;

/**
 * One history in which one Redis server after the other fails, each as soon as the health
 * says that all are in sync. The {@link CheckedCallers} must notice nothing. They compete
 * for a busy lock, wait for locks that are held for long, and now and then ask for a
 * rarely used lock at the same moment.
 */
final class OneFaultHistory {

	private static final long MILLI = ChangingQuorum.MILLI;

	private static final long SECOND = ChangingQuorum.SECOND;

	private static final int RARE_NAMES = 30;

	private static final long SKEW_MICROS = 300_000_000;

	private final Plan plan;

	private final World world;

	private final SplittableRandom random;

	private final ChangingQuorum fleet;

	private final CheckedCallers callers;

	/** Whether instances are cut off from different servers. */
	private boolean isPartitioned;

	OneFaultHistory(Plan plan, NodeChangeHistories variant, Trace trace) {
		this.plan = plan;
		this.world = new World(plan.seed(), trace);
		this.random = this.world.random().split();
		this.fleet = new ChangingQuorum(this.world, variant, (this.random.nextBoolean() ? 1 : 5) * MILLI);
		this.fleet.hasAliases = plan.seed() % 3 == 0;
		this.callers = new CheckedCallers(this.world);
	}

	History.Result run() {
		this.fleet.addServers(this.plan.nodes()).forEach((server) -> server.fill(this.plan.names()));
		for (int i = 0; i < this.plan.clients(); i++) {
			start();
		}
		awaitSync();
		this.world.runFor(11 * SECOND);
		for (Instance instance : this.fleet.instances) {
			compete(instance);
			holdForLong(instance, "long0");
			holdForLong(instance, "long1");
		}
		useRareNames();
		for (int i = 0; i < this.plan.strikes(); i++) {
			this.world.runFor(this.random.nextBoolean() ? 0 : this.random.nextLong(10 * SECOND));
			strike(any(this.plan.faults().stream().sorted().toList()), any(this.fleet.servers));
			awaitSync();
		}
		this.world.runFor(10 * SECOND);
		return new History.Result(this.world.scheduled(), this.callers.grants, 0, 0, 0, Long.MAX_VALUE, 0);
	}

	/** Starts an instance, which is in the zone of one server. */
	private void start() {
		Instance instance = this.fleet.start(this.fleet.servers, QuorumSettings.majority(this.plan.nodes()), true);
		instance.lines.forEach((line) -> line.distance = this.random.nextLong(3 * MILLI));
		any(instance.lines).distance = 0;
		if (this.plan.has(Fault.SKEW)) {
			instance.process.clock().step(this.random.nextLong(-SKEW_MICROS, SKEW_MICROS));
		}
		if (this.plan.has(Fault.DEAFNESS) && this.random.nextBoolean()) {
			instance.connections.forEach(SimulatedConnection::deafen);
		}
	}

	private void compete(Instance instance) {
		// The clocks order the waiters; see guarantees.adoc#limits
		this.callers.get(instance, "busy",
				Duration.ofMinutes(1).plus(this.plan.has(Fault.SKEW) ? 2 * SKEW_MICROS : 0, ChronoUnit.MICROS),
				(holder) -> after(instance, 300 * MILLI, () -> holder.update(() -> compete(instance))));
	}

	private void holdForLong(Instance instance, String name) {
		this.callers.get(instance, name, Duration.ofHours(1), (holder) -> {
			long until = this.world.now() + this.random.nextLong(60 * SECOND);
			// A holder that does not save must keep its lock too
			long pause = (this.random.nextBoolean() ? 1 : 60) * SECOND;
			holder.read(() -> saveUntil(instance, holder, until, pause, () -> holdForLong(instance, name)));
		});
	}

	private void saveUntil(Instance instance, CheckedCallers.Holder holder, long until, long pause, Runnable next) {
		if (this.world.now() >= until) {
			holder.release();
			next.run();
		}
		else {
			after(instance, pause, () -> holder.save(() -> saveUntil(instance, holder, until, pause, next)));
		}
	}

	private void useRareNames() {
		String name = "rare" + this.random.nextInt(RARE_NAMES);
		for (Instance instance : this.fleet.instances) {
			if (this.random.nextBoolean()) {
				this.callers.ask(instance, name, Duration.ZERO, CheckedCallers.Holder::update, () -> {
				});
			}
		}
		this.callers.query(any(this.fleet.instances), "rare" + this.random.nextInt(RARE_NAMES));
		this.world.schedule(this.random.nextLong(SECOND), this::useRareNames);
	}

	private void strike(Fault fault, Server server) {
		int node = this.fleet.servers.indexOf(server);
		long nanos = this.random.nextLong((this.random.nextInt(3) == 0 ? 45 : 4) * SECOND);
		this.world.note(() -> "%s strikes %s for %d ms".formatted(fault, server, nanos / MILLI));
		switch (fault) {
			case NODE_STOP -> {
				server.host().stop();
				this.world.runFor(nanos);
				server.host().go();
			}
			case CUT -> cut(this.random.nextBoolean() ? (instance) -> node
					: (instance) -> this.random.nextInt(this.plan.nodes()), nanos);
			case FLUSH -> server.node().wipe();
			case NODE_CRASH, NODE_DATA_LOSS -> {
				kill(server, nanos);
				server.host().restart(fault == Fault.NODE_CRASH);
			}
			case OLDER_DATA -> {
				Runnable dump = server.node().snapshot();
				this.world.runFor(this.random.nextLong(30 * SECOND));
				kill(server, nanos);
				server.host().restart(dump);
			}
			default -> {
				// The other faults last for the whole history
			}
		}
	}

	private void kill(Server server, long nanos) {
		server.host().crash();
		if (this.random.nextBoolean()) {
			// The machine still runs, and refuses connections
			this.fleet.instances
				.forEach((instance) -> instance.connections.get(this.fleet.servers.indexOf(server)).refuse());
		}
		this.world.runFor(nanos);
	}

	/** Cuts each instance off from one server, which may be another one for each. */
	private void cut(ToIntFunction<Instance> node, long nanos) {
		List<Instance> instances = this.fleet.instances;
		int[] missed = instances.stream().mapToInt(node).toArray();
		List<Line> lines = IntStream.range(0, missed.length)
			.mapToObj((i) -> instances.get(i).lines.get(missed[i]))
			.toList();
		lines.forEach((line) -> line.isCut = true);
		if (IntStream.of(missed).distinct().count() == 1) {
			this.world.runFor(nanos);
			lines.forEach((line) -> line.isCut = false);
			return;
		}
		this.isPartitioned = true;
		// A node can also pass a lock on to an instance that it no longer reaches
		for (long end = this.world.now() + nanos; this.world.now() < end; this.world.runFor(20 * MILLI)) {
			IntStream.range(0, missed.length)
				.forEach((i) -> noteGrants(instances.get(i), this.fleet.servers.get(missed[i])));
		}
		lines.forEach((line) -> line.isCut = false);
		// The releases need a moment
		this.world.schedule(2 * SECOND,
				() -> this.callers.strandedGrants.keySet().removeIf((name) -> !this.isPartitioned));
		this.isPartitioned = false;
	}

	private void noteGrants(Instance instance, Server server) {
		String owner = instance.process.toString();
		Stream
			.concat(Stream.of("busy", "long0", "long1"),
					IntStream.range(0, RARE_NAMES).mapToObj((each) -> "rare" + each))
			.map((name) -> "sim/" + name)
			.filter((name) -> owner.equals(server.node().holder(name)))
			.forEach((name) -> this.callers.strandedGrants.computeIfAbsent(name, (absent) -> new HashSet<>())
				.add(owner));
	}

	private void awaitSync() {
		long begun = this.world.now();
		while (any(this.fleet.instances).inSync().size() < this.plan.nodes()) {
			if (this.world.now() - begun > 150 * SECOND) {
				throw new Violation("S3", "The nodes do not get in sync");
			}
			if (this.plan.has(Fault.DELAY)) {
				// A server that is in sync is slow, but answers within the store timeout
				any(any(this.fleet.instances).lines).nextDelay = this.random.nextLong(400 * MILLI);
			}
			this.world.runFor(this.random.nextLong(SECOND));
		}
		for (Server server : this.fleet.servers) {
			if (server.node().incarnation().votesFrom() > server.node().nowMicros()) {
				throw new Violation("S1", server + " is in sync, but refuses the tokens of the present time");
			}
		}
	}

	private void after(Instance instance, long longestNanos, Runnable task) {
		instance.process.schedule(this.random.nextLong(longestNanos), task);
	}

	private <T> T any(List<T> list) {
		return list.get(this.random.nextInt(list.size()));
	}

}
