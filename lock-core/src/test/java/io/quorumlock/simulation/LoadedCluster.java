package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.settings.QuorumSettings;

/**
 * Nodes with limited capacity and two instances with the default settings, on which the
 * {@linkplain Spell spells} of an overload history are played. Every call asks for a lock
 * that is free, unless it names one.
 */
final class LoadedCluster {

	/** How many calls a node can serve in a second: each is an acquire and a release. */
	static final int CALLS_PER_SECOND = 500;

	static final long OPERATION_NANOS = 1_000_000_000L / (2 * CALLS_PER_SECOND);

	/** The default wait time, which is also the default store timeout. */
	static final Duration WAIT = QuorumSettings.DEFAULT_STORE_TIMEOUT;

	private static final int CAPACITY = 64;

	/**
	 * Every real store has room for several batches. If one batch took all the room, the
	 * node would be idle for a round trip after each of them.
	 */
	private static final int MAX_BATCH = CAPACITY / 2;

	/** By how much a call may overrun its deadline: one node timeout. */
	private static final long GRACE_NANOS = 50_000_000;

	private final World world;

	private final List<LimitedNode> nodes = new ArrayList<>();

	private final List<SimulatedHost> hosts = new ArrayList<>();

	private final List<SimulatedConnection> connections = new ArrayList<>();

	private final List<SimulatedConnection> otherConnections = new ArrayList<>();

	private final long usualDelayNanos;

	private final LockEngine busy;

	private final LockEngine other;

	private long delayNanos;

	private long names;

	private long open;

	LoadedCluster(World world, int size, Variant variant) {
		this.world = world;
		this.usualDelayNanos = world.random().nextLong(200_000, 8_000_000);
		this.delayNanos = this.usualDelayNanos;
		for (int i = 0; i < size; i++) {
			this.nodes.add(new LimitedNode(world, OPERATION_NANOS));
			this.hosts.add(new SimulatedHost(this.nodes.get(i)));
		}
		this.busy = engine("busy", this.connections, variant);
		this.other = engine("other", this.otherConnections, variant);
	}

	private LockEngine engine(String id, List<SimulatedConnection> own, Variant variant) {
		SimulatedProcess process = new SimulatedProcess(id, this.world, new SimulatedClock(this.world, 1, 0));
		Weather weather = new Weather() {

			@Override
			public long delayNanos() {
				return (long) (LoadedCluster.this.delayNanos * LoadedCluster.this.world.random().nextDouble(0.8, 1.2));
			}

			@Override
			public boolean loses(boolean request) {
				return false;
			}

		};
		for (SimulatedHost host : this.hosts) {
			SimulatedConnection connection = new SimulatedConnection("node-" + own.size(), this.world, process, host,
					weather);
			connection.limit(CAPACITY);
			connection.limitBatches(MAX_BATCH);
			own.add(connection);
		}
		return variant.engine(own, QuorumSettings.defaults("sim", id, quorum()), process);
	}

	int size() {
		return this.hosts.size();
	}

	int quorum() {
		return QuorumSettings.majority(size());
	}

	World world() {
		return this.world;
	}

	List<LimitedNode> nodes() {
		return this.nodes;
	}

	SimulatedHost host(int node) {
		return this.hosts.get(node);
	}

	/** The connection of the busy instance to a node. */
	SimulatedConnection connection(int node) {
		return this.connections.get(node);
	}

	/** Picks so many nodes that no quorum is left without them, or more. */
	List<SimulatedHost> indispensableHosts() {
		List<SimulatedHost> all = new ArrayList<>(this.hosts);
		Collections.shuffle(all, new Random(this.world.random().nextLong()));
		return all.subList(0, between(size() - quorum() + 1, size()));
	}

	/** A random number, both bounds included. */
	int between(int least, int most) {
		return this.world.random().nextInt(least, most + 1);
	}

	/** How long a call takes at most while nothing is wrong. */
	Duration usualCall() {
		return Duration.ofNanos(3 * this.usualDelayNanos + 10 * OPERATION_NANOS);
	}

	void setRoundTrip(Duration roundTrip) {
		this.delayNanos = roundTrip.toNanos() / 2;
	}

	void restoreRoundTrip() {
		this.delayNanos = this.usualDelayNanos;
	}

	/** Loses the messages of the nodes to both instances, or delivers them again. */
	void loseMessages(boolean lost) {
		Consumer<SimulatedConnection> change = lost ? SimulatedConnection::deafen : SimulatedConnection::hearAgain;
		this.connections.forEach(change);
		this.otherConnections.forEach(change);
	}

	void pass(Duration duration) {
		this.world.runFor(duration.toNanos());
	}

	/** Runs an action at regular intervals, while time passes. */
	void repeat(Duration interval, Duration duration, Runnable action) {
		for (long left = duration.toNanos(); left > 0; left -= interval.toNanos()) {
			action.run();
			this.world.runFor(Math.min(left, interval.toNanos()));
		}
	}

	/**
	 * Lets the busy instance make calls that must succeed, with and without a wait time.
	 */
	void work(Duration duration) {
		repeat(Duration.ofMillis(between(20, 250)), duration,
				() -> call(anyWait(), (outcome) -> outcome.requireGranted("while a majority answers in time")));
	}

	Duration anyWait() {
		return this.world.random().nextBoolean() ? Duration.ZERO : WAIT;
	}

	/** Lets the busy instance take a free lock and release it at once. */
	void call(Duration wait, Consumer<Outcome> check) {
		call(LeaseRequest.of("name-" + ++this.names), wait, check);
	}

	/** Lets the busy instance take a certain lock and release it at once. */
	void call(LeaseRequest request, Duration wait, Consumer<Outcome> check) {
		call(this.busy, request, wait, check);
	}

	/** Lets a caller of the busy instance work under a lock again and again. */
	void keepTaking(Lease former, long until) {
		this.busy.acquire(LeaseRequest.of(former.lock()), WAIT, (result) -> {
			if (!(result instanceof AcquireResult.Acquired acquired)) {
				throw new Violation("I9", "A caller of the busy instance did not get its turn: " + result);
			}
			this.world.schedule(5 * OPERATION_NANOS, () -> {
				acquired.lease().release();
				if (this.world.now() < until) {
					keepTaking(former, until);
				}
			});
		});
	}

	/** Lets the other instance take permits and keep them. */
	List<Lease> holdElsewhere(LeaseRequest permit, int count) {
		List<Lease> held = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			this.other.acquire(permit, WAIT, (result) -> held.add(((AcquireResult.Acquired) result).lease()));
		}
		pass(Duration.ofSeconds(1));
		return held;
	}

	/** Lets the other instance take a lock and release it at once. */
	void callElsewhere(Lease former, Duration wait, Consumer<Outcome> check) {
		call(this.other, LeaseRequest.of(former.lock()), wait, check);
	}

	private void call(LockEngine engine, LeaseRequest request, Duration wait, Consumer<Outcome> check) {
		long startedAt = this.world.now();
		this.open++;
		engine.acquire(request, wait, (result) -> {
			this.open--;
			Outcome outcome = new Outcome(result, Duration.ofNanos(this.world.now() - startedAt));
			if (outcome.took().toNanos() > (wait.isZero() ? WAIT : wait).toNanos() + GRACE_NANOS) {
				throw new Violation("deadline", "A call with a wait time of " + wait + " took " + outcome.took());
			}
			if (result instanceof AcquireResult.Acquired acquired) {
				acquired.lease().release();
			}
			check.accept(outcome);
		});
	}

	/** Lets the busy instance take a lock and keep it. */
	Lease hold(Duration leaseTime) {
		List<AcquireResult> results = new ArrayList<>();
		this.busy.acquire(LeaseRequest.of("held-" + ++this.names).withLeaseTime(leaseTime), WAIT, results::add);
		pass(Duration.ofMillis(200));
		if (results.isEmpty() || !(results.get(0) instanceof AcquireResult.Acquired acquired)) {
			throw new Violation("I13", "A free lock was not granted although nothing is wrong: " + results);
		}
		return acquired.lease();
	}

	/** How many calls have not ended. */
	long openCalls() {
		return this.open;
	}

	/** How a call ended. */
	record Outcome(AcquireResult result, Duration took) {

		boolean isGranted() {
			return this.result instanceof AcquireResult.Acquired;
		}

		void requireGranted(String when) {
			if (!isGranted()) {
				throw new Violation("I13", "A call for a free lock failed " + when + ": " + this.result);
			}
		}

		void requireWithin(Duration limit, String when) {
			if (this.took.compareTo(limit) > 0) {
				throw new Violation("speed", "A call took " + this.took + " " + when + ": " + this.result);
			}
		}

	}

}
