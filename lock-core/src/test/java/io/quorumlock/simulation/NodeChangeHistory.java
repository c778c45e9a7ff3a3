package io.quorumlock.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import io.quorumlock.node.NameRecord;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.set.SyncableNode;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.simulation.ChangingQuorum.Instance;
import io.quorumlock.simulation.ChangingQuorum.Server;

/**
 * One history in which an operator adds, removes, replaces and empties Redis nodes, and
 * waits only for what the health says. Faults strike while the state is copied. Beside
 * the invariants of the {@link SavedStateOracle}, it checks that the nodes do get in sync
 * when the faults are over (S3).
 */
final class NodeChangeHistory {

	private static final long MILLI = ChangingQuorum.MILLI;

	private static final long SECOND = ChangingQuorum.SECOND;

	private final Plan plan;

	private final World world;

	private final SplittableRandom random;

	private final ChangingQuorum fleet;

	private final SavedStateOracle oracle;

	private final CheckpointLoad load;

	private List<Server> listed;

	private int quorum;

	/** When the last fault ends. */
	private long healedAt;

	/** Since when one fault has followed the other without a break. */
	private long troubledSince;

	/** Whether a server has lost data, and the nodes are not in sync again. */
	private boolean hasLoss;

	NodeChangeHistory(Plan plan, NodeChangeHistories variant, Trace trace) {
		this.plan = plan;
		this.world = new World(plan.seed(), trace);
		this.random = this.world.random().split();
		this.fleet = new ChangingQuorum(this.world, variant, (this.random.nextBoolean() ? 2 : 20) * MILLI);
		this.oracle = new SavedStateOracle(this.fleet, plan.faults().isEmpty());
		this.load = new CheckpointLoad(this.oracle, this.world);
	}

	History.Result run() {
		List<Server> first = plus(List.of(), this.plan.nodes());
		first.get(0).node().put("key/other/name", new NameRecord.Value(new SavedValue(1, 0, "1 1"), 1L << 42));
		deploy(first, majority(first), false);
		this.world.runFor(40 * SECOND);
		saveOnBareQuorums();
		change(first, majority(first));
		for (int i = 0; i < this.plan.strikes(); i++) {
			if (this.listed.size() == 1) {
				grow();
			}
			else {
				anyStep();
			}
		}
		saveOnBareQuorums();
		return new History.Result(this.world.scheduled(), this.oracle.grants, 0, 0, 0, Long.MAX_VALUE, 0);
	}

	private void anyStep() {
		Server server = any(this.listed);
		Runnable backup = server.node().snapshot();
		saveOnBareQuorums();
		switch (this.random.nextInt(9)) {
			case 0 -> grow();
			case 1 -> shrinkTo(without(without(this.listed, server), any(without(this.listed, server))));
			case 2 -> shrinkTo(plus(without(this.listed, server), 1));
			case 3 -> replaceDead(server);
			case 4 -> lose(server, () -> server.host().restart(backup));
			case 5 -> emptyBesideAnOutage(server);
			case 6 -> emptyDuringASave(server);
			case 7 -> takeTooLargeAStep(server);
			default -> emptyRepeatedly(server);
		}
		awaitSync();
	}

	private void grow() {
		List<Server> former = this.listed;
		List<Server> next = plus(former, (former.size() < 5) ? 2 : 0);
		if (this.random.nextInt(3) == 0) {
			change(next, majority(next) + 1);
			// A rollback, perhaps to 1.0-rc2
			deploy(former, majority(former), this.random.nextBoolean());
			saveOnBareQuorums();
		}
		deploy(next, majority(next) + 1, true);
		if (this.random.nextInt(3) == 0) {
			// An impatient operator does not wait, and a former node fails
			Server failed = any(former);
			failed.host().crash();
			this.oracle.promisesReads = false;
			// Tokens then start from the clocks, which differ by up to eight seconds
			this.world.runFor(10 * SECOND);
			deploy(next, majority(next), true);
			watch(60 * SECOND);
			failed.host().restart(true);
		}
		awaitSync();
		change(next, majority(next));
	}

	private void shrinkTo(List<Server> next) {
		change(this.listed, majority(this.listed) + 1);
		change(next, majority(next));
	}

	private void replaceDead(Server server) {
		lose(server, server.host()::crash);
		this.world.runFor(this.random.nextLong(10, 60) * SECOND);
		deploy(plus(without(this.listed, server), 1), this.quorum, true);
	}

	private void emptyRepeatedly(Server server) {
		do {
			lose(server, this.random.nextBoolean() ? server.node()::wipe : () -> server.host().restart(false));

			watch(this.random.nextLong(8 * SECOND));
		}
		while (this.random.nextBoolean());
	}

	private void emptyBesideAnOutage(Server server) {
		List<Server> failed = without(this.listed, server).subList(0, this.random.nextInt(1, this.quorum));
		failed.forEach((each) -> each.host().crash());
		this.oracle.promisesReads = false;
		lose(server, () -> server.host().restart(false));
		watch(this.random.nextLong(60 * SECOND));
		failed.forEach((each) -> each.host().restart(true));
	}

	/** Lets a server confirm a save and forget it, before the other servers get it. */
	private void emptyDuringASave(Server server) {
		Instance writer = any(this.fleet.instances);
		List<Server> others = without(writer.listed, server);
		this.load.use(writer, CheckpointLoad.NAMES - 1, () -> {
			for (int i = 0; i < others.size(); i++) {
				int node = writer.listed.indexOf(others.get(i));
				if (i < this.quorum - 1) {
					writer.lines.get(node).nextDelay = 4700 * MILLI;
				}
				else {
					// The writer would repeat its save if it reached the server
					cut(writer.connections.get(node), 4800 * MILLI);
				}
			}
		});
		this.world.runFor(200 * MILLI);
		lose(server, () -> server.host().restart(false));
		this.healedAt = this.world.now() + 5 * SECOND;
		this.oracle.promisesReads = false;
	}

	/** Keeps only one server, sees that the nodes do not get in sync, and goes back. */
	private void takeTooLargeAStep(Server kept) {
		List.copyOf(this.fleet.instances).forEach(this.fleet::stop);
		this.oracle.promisesReads = false;
		Instance mistaken = this.fleet.start(plus(List.of(kept), 2), 2, true);
		this.world.runFor(60 * SECOND);
		mistaken.inSync().forEach(this.oracle::requireState);
		this.load.use(mistaken, CheckpointLoad.NAMES);
		this.world.runFor(10 * SECOND);
		this.fleet.stop(mistaken);
		deploy(this.listed, this.quorum, true);
	}

	private void lose(Server server, Runnable loss) {
		this.world.note(() -> server + " loses data");
		this.hasLoss = true;
		loss.run();
		this.oracle.lacksState(server);
	}

	private void change(List<Server> next, int needed) {
		deploy(next, needed, true);
		awaitSync();
	}

	/** Replaces the instances one by one, or now and then stops them all first. */
	private void deploy(List<Server> next, int needed, boolean copies) {
		List<Instance> former = new ArrayList<>(this.fleet.instances);
		// Nothing tells of a rollback to 1.0-rc2 that no present instance has met; see
		// the end of upgrading.adoc
		boolean areKnown = former.stream().allMatch((each) -> each.connections.get(0) instanceof SyncableNode);
		if (areKnown && this.random.nextInt(3) == 0) {
			former.forEach(this.fleet::stop);
			former.clear();
		}
		this.listed = next;
		this.quorum = needed;
		for (int i = 0; i < this.plan.clients(); i++) {
			start(copies);
			this.world.runFor(this.random.nextLong(25 * SECOND));
			if (i < former.size()) {
				this.fleet.stop(former.get(i));
			}
		}
	}

	private void start(boolean copies) {
		List<Server> order = new ArrayList<>(this.listed);
		Collections.rotate(order, this.random.nextInt(order.size()));
		this.load.work(this.fleet.start(order, this.quorum, copies));
	}

	/** Saves values that the nodes outside a quorum miss. */
	private void saveOnBareQuorums() {
		for (int name = 0; name < CheckpointLoad.NAMES; name += this.random.nextInt(1, 4)) {
			Instance instance = any(this.fleet.instances);
			for (int i = this.quorum; i < this.listed.size(); i++) {
				cut(any(instance.connections), 400 * MILLI);
			}
			this.load.use(instance, name);
			this.world.runFor(SECOND);
		}
		this.world.runFor(this.random.nextLong(10, 90) * SECOND);
	}

	private void awaitSync() {
		long begun = this.world.now();
		while (this.listed.size() > 1 && !poll(this.world.now() - begun < 60 * SECOND)) {
			if (this.world.now() - begun > 150 * SECOND) {
				throw new Violation("S3",
						"The nodes do not get in sync: " + this.fleet.instances.get(0).engine.monitor().syncStatus());
			}
		}
		this.oracle.requireQuorum(this.listed, this.quorum);
		this.hasLoss = false;
		this.oracle.promisesReads = true;

		this.world.runUntil(this.healedAt);
		this.oracle.requireQuorum(this.listed, this.quorum);
	}

	private void watch(long nanos) {
		long end = this.world.now() + nanos;
		while (this.world.now() < end) {
			poll(true);
		}
	}

	/** Asks one instance after a moment, and returns whether all nodes are in sync. */
	private boolean poll(boolean withFaults) {
		this.world.runFor(this.random.nextLong(SECOND));
		any(this.listed).node().sweep();
		if (withFaults && !this.plan.faults().isEmpty() && this.random.nextInt(4) == 0) {
			strike(any(this.plan.faults().stream().sorted().toList()), any(this.fleet.instances));
		}
		List<Server> inSync = any(this.fleet.instances).inSync();
		inSync.forEach(this.oracle::requireState);
		return inSync.size() == this.listed.size();
	}

	private void strike(Fault fault, Instance instance) {
		long nanos = this.random.nextLong((this.random.nextBoolean() ? 4 : 20) * SECOND);
		if (this.world.now() > this.healedAt + SECOND) {
			this.troubledSince = this.world.now();
		}
		this.healedAt = Math.max(this.healedAt, this.world.now() + nanos);
		// A silent node is probed twice a second
		this.oracle.promisesReads &= !this.hasLoss || this.healedAt - this.troubledSince < 4 * SECOND;
		this.world.note(() -> "%s strikes %s for %d ms".formatted(fault, instance.process, nanos / MILLI));
		switch (fault) {
			case DELAY -> any(instance.lines).nextDelay = nanos;
			case RESET -> any(instance.connections).reconnect();
			case CUT -> cut(any(instance.connections), nanos);
			case PAUSE -> {
				instance.process.pause();
				this.world.schedule(nanos, instance.process::resume);
			}
			case NODE_STOP -> {
				SimulatedHost host = any(this.listed).host();
				host.stop();
				this.world.schedule(nanos, host::go);
			}
			default -> {
				this.fleet.kill(instance);
				start(true);
			}
		}
	}

	private void cut(SimulatedConnection connection, long nanos) {
		connection.cut(true);
		this.world.schedule(nanos, () -> connection.cut(false));
	}

	private List<Server> plus(List<Server> servers, int count) {
		List<Server> added = this.fleet.addServers(count);
		added.forEach(this.oracle::lacksState);
		return Stream.concat(servers.stream(), added.stream()).toList();
	}

	private static List<Server> without(List<Server> servers, Server removed) {
		return servers.stream().filter((server) -> server != removed).toList();
	}

	private static int majority(List<Server> servers) {
		return QuorumSettings.majority(servers.size());
	}

	private <T> T any(List<T> list) {
		return list.get(this.random.nextInt(list.size()));
	}

}
