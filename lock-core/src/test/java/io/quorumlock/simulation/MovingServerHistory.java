package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.LockScope;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.simulation.NamedQuorum.Instance;
import io.quorumlock.simulation.NamedQuorum.Server;

/**
 * One history in which the name of a node moves between servers, while instances of two
 * namespaces compete for global locks. Beside the invariants of the
 * {@link MovingServerOracle}, it checks that instances which stay on different servers
 * report a conflict (M2), and that all nodes vote again once the names are right (M3).
 * <p>
 * One name moves at a time, and only so many links or further servers fail at once that
 * any two instances read one other node (guarantees.adoc#one-name).
 */
final class MovingServerHistory {

	private static final long MILLI = ChangingQuorum.MILLI;

	private static final long SECOND = ChangingQuorum.SECOND;

	private static final Duration GUARD = Duration.ofSeconds(6);

	private final Plan plan;

	private final World world;

	private final SplittableRandom random;

	private final NamedQuorum fleet;

	private final MovingServerOracle oracle;

	/** The node whose name moves. */
	private int node;

	/** When the last fault ends, and when the last outage of a link or a server does. */
	private long healedAt;

	private long wholeAt;

	/** When each of the present outages of a link or a server ends. */
	private final List<Long> outages = new ArrayList<>();

	MovingServerHistory(Plan plan, MovingServerHistories variant, Trace trace) {
		this.plan = plan;
		this.world = new World(plan.seed(), trace);
		this.random = this.world.random().split();
		this.fleet = new NamedQuorum(this.world, variant, GUARD);
		this.fleet.isDeaf = plan.has(Fault.DEAFNESS);
		this.fleet.participation = (this.random.nextInt(5) == 0) ? Participation.SWITCHED_OFF
				: Participation.TAKES_PART;
		this.oracle = new MovingServerOracle(this.fleet);
	}

	History.Result run() {
		this.fleet.addNodes(this.plan.nodes());
		for (int i = 0; i < this.plan.clients(); i++) {
			start();
		}
		this.world.runFor(2 * GUARD.toNanos());
		for (int i = 0; i < this.plan.strikes(); i++) {
			this.node = this.random.nextInt(this.plan.nodes());
			move();
			awaitAgreement();
		}
		return new History.Result(this.world.scheduled(), this.oracle.grants, 0, 0, 0, Long.MAX_VALUE, 0);
	}

	/** Lets the name lead to two servers for a while, and then to one of them. */
	private void move() {
		Server former = this.fleet.addresses.get(this.node);
		Server next = this.fleet.newServer();
		if (this.random.nextBoolean()) {
			// Another application has used the server for long, so it votes at once
			next.node.letVote();
		}
		disturb(this.random.nextLong(2 * GUARD.toNanos()));
		if (this.random.nextInt(4) == 0) {
			this.fleet.crash(former, noticedAfter());
			this.world.schedule(this.random.nextLong(2 * SECOND), () -> former.restart(true));
			this.healedAt = Math.max(this.healedAt, this.world.now() + 2 * SECOND);
		}
		for (int i = this.random.nextInt(1, 5); i > 0; i--) {
			Server target = (i % 2 == 0 && this.random.nextBoolean()) ? former : next;
			if (this.random.nextInt(3) == 0) {
				this.fleet.addresses.set(this.node, target);
				start();
			}
			else {
				redirect(any(this.fleet.instances), target);
			}
			disturb(this.random.nextLong((this.random.nextBoolean() ? 1 : 3) * GUARD.toNanos()));
		}
		this.world.runUntil(Math.max(this.healedAt, this.wholeAt));
		// This check waits for a guard, which would leave out the moves that end sooner
		if (this.random.nextBoolean()) {
			requireConflict();
		}
		this.fleet.point(this.node, this.random.nextBoolean() ? former : next);
	}

	private void redirect(Instance instance, Server target) {
		NamedConnection connection = instance.connections().get(this.node);
		connection.address = target;
		if (this.plan.has(Fault.PAUSE) && this.random.nextInt(3) == 0) {
			// The instance has declared the new server, but registered no lease there
			this.oracle.disturbed(instance, this.world.now() + GUARD.toNanos());
			connection.afterConnecting = () -> this.world.schedule(1, () -> pause(instance, GUARD.toNanos()));
			this.healedAt = Math.max(this.healedAt, this.world.now() + SECOND + GUARD.toNanos());
		}
		connection.lose(noticedAfter());
	}

	private long noticedAfter() {
		return (this.random.nextInt(4) == 0) ? this.random.nextLong(2 * SECOND) : MILLI;
	}

	/** Lets time pass, in which faults strike. */
	private void disturb(long nanos) {
		long end = this.world.now() + nanos;
		List<Fault> faults = this.plan.faults().stream().sorted().toList();
		while (this.world.now() < end) {
			if (!faults.isEmpty() && this.random.nextBoolean()) {
				strike(any(faults), any(this.fleet.instances));
			}
			this.world.runFor(Math.min(end - this.world.now(), this.random.nextLong(3 * SECOND)));
		}
	}

	private void strike(Fault fault, Instance instance) {
		long nanos = this.random.nextLong((this.random.nextBoolean() ? 1 : 3) * GUARD.toNanos());
		int other = this.random.nextInt(this.plan.nodes());
		NamedConnection connection = instance.connections().get(other);
		this.world.note(() -> "%s strikes %s and node %d".formatted(fault, instance.process(), other));
		switch (fault) {
			case DELAY -> stumble(() -> connection.nextDelay = this.random.nextLong(SECOND));
			case LOSS -> stumble(() -> connection.lostRequests = 1);
			case RESET -> connection.lose(MILLI);
			case PAUSE -> pause(instance, nanos);
			case CUT -> outage(nanos, () -> connection.cut(true), () -> connection.cut(false));
			case NODE_CRASH -> {
				Server server = this.fleet.addresses.get(other);
				// The crash of a server whose name moves is a step of the move
				if (other != this.node && !server.host.isDown()) {
					outage(nanos, () -> this.fleet.crash(server, noticedAfter()),
							() -> server.restart(this.random.nextBoolean()));
				}
			}
			case KILL, CLOSE -> replace(instance, fault == Fault.KILL);
			default -> {
			}
		}
	}

	/** A link that delays or loses a request cannot be read at that moment either. */
	private void stumble(Runnable fault) {
		outage(0, fault, () -> {
		});
	}

	/**
	 * Begins an outage, unless it could take the last other node that two instances both
	 * reach (guarantees.adoc#one-name).
	 */
	private void outage(long nanos, Runnable begin, Runnable end) {
		this.outages.removeIf((endsAt) -> endsAt <= this.world.now());
		if (this.outages.size() < this.plan.nodes() - 2) {
			begin.run();
			this.world.schedule(nanos, end);
			// The instances need some time to notice the outage, and to connect again
			long endsAt = this.world.now() + nanos + 3 * SECOND;
			this.outages.add(endsAt);
			this.wholeAt = Math.max(this.wholeAt, endsAt);
		}
	}

	private void pause(Instance instance, long nanos) {
		if (instance.process().isRunning()) {
			instance.process().pause();
			this.world.schedule(nanos, instance.process()::resume);
			this.oracle.disturbed(instance, this.world.now() + nanos);
			this.healedAt = Math.max(this.healedAt, this.world.now() + nanos);
		}
	}

	private void replace(Instance instance, boolean kills) {
		if (kills) {
			this.fleet.kill(instance);
		}
		else {
			this.fleet.stop(instance);
		}
		start();
	}

	private void requireConflict() {
		this.world.runFor(GUARD.toNanos() + SECOND);
		List<Instance> staying = this.fleet.instances.stream()
			.filter((each) -> this.oracle.stays(each, this.node))
			.toList();
		if (staying.stream().map((each) -> each.connections().get(this.node).server).distinct().count() > 1) {
			for (Instance instance : staying) {
				if (instance.engine().monitor().serverConflict() == null || instance.counts(this.node)) {
					throw new Violation("M2", instance.process() + " reports no conflict");
				}
			}
		}
	}

	private void awaitAgreement() {
		long limit = this.world.now() + GUARD.toNanos() + 20 * SECOND;
		while (!this.fleet.instances.stream().allMatch(this::agrees)) {
			if (this.world.now() > limit) {
				throw new Violation("M3", "The nodes do not all vote again");
			}
			this.world.runFor(100 * MILLI);
		}
		// If no instance has noticed the move, all of them stay on the former server
		this.fleet.point(this.node, this.fleet.instances.get(0).connections().get(this.node).server);
		this.world.runFor(GUARD.toNanos());
	}

	private boolean agrees(Instance instance) {
		for (int each = 0; each < this.plan.nodes(); each++) {
			if (!instance.counts(each) || instance.engine().monitor().serverConflict() != null || instance.connections()
				.get(each).server != this.fleet.instances.get(0).connections().get(each).server) {
				return false;
			}
		}
		return true;
	}

	private void start() {
		Instance instance = this.fleet.start(this.random.nextBoolean() ? "shop" : "billing");
		if (this.plan.has(Fault.LOSS)) {
			stumble(() -> any(instance.connections()).lostRequests = this.random.nextInt(4));
		}
		for (int name = 0; name < this.plan.names(); name++) {
			LockName lock = new LockName("name" + name, List.of(), LockScope.GLOBAL);
			instance.process().execute(() -> work(instance, lock));
		}
	}

	private void work(Instance instance, LockName lock) {
		if (!instance.process().isActive()) {
			return;
		}
		Runnable next = () -> instance.process()
			.schedule(this.random.nextLong(400 * MILLI), () -> work(instance, lock));
		Duration wait = this.random.nextBoolean() ? Duration.ZERO : Duration.ofSeconds(2);
		instance.engine().acquire(LeaseRequest.of(lock), wait, (result) -> {
			if (result instanceof AcquireResult.Acquired acquired) {
				hold(instance, acquired.lease(), next);
			}
			else {
				next.run();
			}
		});
	}

	private void hold(Instance instance, Lease lease, Runnable next) {
		this.oracle.granted(instance, lease);
		if (this.random.nextInt(10) == 0) {
			lease.checkpoint("key").saveAsync("value", Duration.ofDays(1));
		}
		long nanos = this.random.nextLong((this.random.nextInt(25) == 0) ? 3 * GUARD.toNanos() : 100 * MILLI);
		instance.process().schedule(nanos, () -> {
			lease.release();
			next.run();
		});
	}

	private <T> T any(List<T> list) {
		return list.get(this.random.nextInt(list.size()));
	}

}
