package io.quorumlock.simulation;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.link.OverloadRules;

/**
 * A time in which the nodes are slow or overloaded, with what must hold meanwhile. A
 * spell returns when its cause has ended.
 */
public enum Spell {

	/** Nodes that are needed stop for less than the store timeout. */
	STALL(30) {
		@Override
		void play(LoadedCluster cluster) {
			List<SimulatedHost> stalled = cluster.indispensableHosts();
			stalled.forEach(SimulatedHost::stop);
			cluster.work(Duration.ofMillis(cluster.between(100, 4000)));
			stalled.forEach(SimulatedHost::go);
		}
	},

	/** Every request takes many node timeouts. */
	SLOW_REQUESTS(30) {
		@Override
		void play(LoadedCluster cluster) {
			cluster.setRoundTrip(Duration.ofMillis(cluster.between(100, 600)));
			cluster.work(Duration.ofSeconds(8));
			cluster.restoreRoundTrip();
		}
	},

	/** Nodes that are needed stop for longer than the store timeout. */
	OUTAGE(30) {
		@Override
		void play(LoadedCluster cluster) {
			List<SimulatedHost> stopped = cluster.indispensableHosts();
			stopped.forEach(SimulatedHost::stop);
			// guarantees.adoc#failures: these calls may fail, but not after their
			// deadlines
			cluster.repeat(TENTH, LoadedCluster.WAIT.plus(TENTH), () -> cluster.call(cluster.anyWait(), (any) -> {
			}));
			cluster.repeat(TENTH, Duration.ofSeconds(2), () -> cluster.call(Duration.ZERO,
					(outcome) -> outcome.requireWithin(Duration.ZERO, "although the store was known to be down")));
			stopped.forEach(SimulatedHost::go);
		}
	},

	/** A minority of the nodes hangs, which must cost nothing. */
	HUNG_MINORITY(3) {
		@Override
		void play(LoadedCluster cluster) {
			List<SimulatedHost> hung = IntStream.range(cluster.quorum(), cluster.size())
				.mapToObj(cluster::host)
				.toList();
			hung.forEach(SimulatedHost::stop);
			cluster.repeat(TENTH, Duration.ofSeconds(7), () -> cluster.call(cluster.anyWait(), (outcome) -> {
				outcome.requireGranted("beside a hung minority");
				outcome.requireWithin(cluster.usualCall(), "beside a hung minority");
			}));
			hung.forEach(SimulatedHost::go);
		}
	},

	/**
	 * A minority cannot be reached for a while. When it is back, it gets releases at
	 * once.
	 */
	RETURNING_MINORITY(3) {
		@Override
		void play(LoadedCluster cluster) {
			Lease released = cluster.hold(Duration.ofSeconds(30));
			cutMinorityOffForAWhile(cluster);
			released.release();
			cluster.pass(cluster.usualCall());
			String name = "sim/" + released.lock();
			if (cluster.nodes().stream().anyMatch((node) -> node.assigned().contains(name))) {
				throw new Violation("release", "A release was held back from a node that answers again");
			}
		}
	},

	/** A minority is back from an absence at the moment when its votes become needed. */
	CHANGING_MINORITY(3) {
		@Override
		void play(LoadedCluster cluster) {
			cutMinorityOffForAWhile(cluster);
			if (cluster.size() > 1) {
				cluster.connection(0).cut(true);
				cluster.repeat(TENTH, Duration.ofSeconds(3), () -> cluster.call(LoadedCluster.WAIT, (outcome) -> {
					outcome.requireGranted("after another minority began to hang");
					outcome.requireWithin(Duration.ofMillis(1500), "although a majority answers");
				}));
				cluster.connection(0).cut(false);
			}
		}
	},

	/**
	 * The nodes answer steadily, but so slowly that requests wait in line for longer than
	 * the store timeout. No request may be repeated.
	 */
	LONG_LINE(30) {
		@Override
		void play(LoadedCluster cluster) {
			long before = lockOperations(cluster);
			int calls = 60;
			cluster.nodes().forEach((node) -> node.setOperationNanos(110_000_000));
			cluster.repeat(Duration.ofMillis(1), Duration.ofMillis(calls), () -> cluster.call(Duration.ofSeconds(30),
					(outcome) -> outcome.requireGranted("although the nodes kept answering")));
			cluster.pass(Duration.ofSeconds(16));
			cluster.nodes().forEach((node) -> node.setOperationNanos(LoadedCluster.OPERATION_NANOS));
			requireNoMoreWorkThan(calls, cluster, before);
		}
	},

	/** Very many callers at once, whom the nodes can serve within their wait time. */
	BURST(3) {
		@Override
		void play(LoadedCluster cluster) {
			long before = lockOperations(cluster);
			int calls = cluster.between(1, 3) * LoadedCluster.CALLS_PER_SECOND;
			for (int i = 0; i < calls; i++) {
				cluster.call(cluster.anyWait(), (outcome) -> outcome.requireGranted("in a burst"));
			}
			cluster.pass(LoadedCluster.WAIT);
			requireNoMoreWorkThan(calls, cluster, before);
		}
	},

	/**
	 * More callers at once than the nodes can serve, so that some calls fail
	 * (guarantees.adoc#failures). A lock that is released meanwhile is free for another
	 * instance at once.
	 */
	EXCESSIVE_BURST(3) {
		@Override
		void play(LoadedCluster cluster) {
			Lease released = cluster.hold(Duration.ofSeconds(30));
			long[] granted = { 0 };
			for (int i = 0; i < 15 * LoadedCluster.CALLS_PER_SECOND; i++) {
				cluster.call(cluster.anyWait(), (outcome) -> granted[0] += outcome.isGranted() ? 1 : 0);
			}
			cluster.pass(TENTH);
			released.release();
			cluster.callElsewhere(released, SECOND, (outcome) -> outcome.requireGranted("after its release"));
			cluster.pass(LoadedCluster.WAIT.minus(TENTH));
			requireThroughput(granted[0], LoadedCluster.WAIT);
			requireFewUnusedGrants(cluster);
		}
	},

	/**
	 * Callers keep coming faster than the nodes can serve them, so that some calls fail
	 * (guarantees.adoc#failures).
	 */
	LASTING_OVERLOAD(3) {
		@Override
		void play(LoadedCluster cluster) {
			long[] granted = { 0 };
			Runnable callers = () -> IntStream.range(0, 3 * LoadedCluster.CALLS_PER_SECOND / 100)
				.forEach((i) -> cluster.call(SECOND, (outcome) -> granted[0] += outcome.isGranted() ? 1 : 0));
			cluster.repeat(Duration.ofMillis(10), Duration.ofSeconds(3), callers);
			granted[0] = 0;
			cluster.repeat(Duration.ofMillis(10), Duration.ofSeconds(3), callers);
			requireThroughput(granted[0], Duration.ofSeconds(3));
			cluster.pass(SECOND);
		}
	},

	/**
	 * All messages are lost while the callers of one instance hand a lock on to each
	 * other. Another instance gets its turn within a second.
	 */
	LOST_MESSAGES(3) {
		@Override
		void play(LoadedCluster cluster) {
			Lease first = cluster.hold(Duration.ofSeconds(30));
			cluster.loseMessages(true);
			long until = cluster.world().now() + Duration.ofSeconds(3).toNanos();
			IntStream.range(0, 3).forEach((i) -> cluster.keepTaking(first, until));
			first.release();
			cluster.pass(Duration.ofMillis(cluster.between(10, 1000)));
			cluster.callElsewhere(first, SECOND, (outcome) -> outcome.requireGranted("beside a busy instance"));
			cluster.pass(Duration.ofSeconds(4));
			cluster.loseMessages(false);
		}
	},

	/**
	 * Another instance holds most permits of a lock, and the nodes are far away. A call
	 * finds a free permit in three round trips.
	 */
	SCARCE_PERMITS(30) {
		@Override
		void play(LoadedCluster cluster) {
			LeaseRequest permit = LeaseRequest.of("exports").withPermits(20);
			List<Lease> held = cluster.holdElsewhere(permit, cluster.between(10, 19));
			cluster.setRoundTrip(SECOND.dividedBy(2));
			// Each delay varies by a fifth, and the nodes need some time as well
			Duration threeRoundTrips = Duration.ofMillis(1900);
			cluster.call(permit, cluster.anyWait(), (outcome) -> {
				outcome.requireGranted("although a permit was free");
				outcome.requireWithin(threeRoundTrips, "to find a free permit");
			});
			cluster.pass(LoadedCluster.WAIT);
			cluster.restoreRoundTrip();
			held.forEach(Lease::release);
		}
	},

	/** More callers than the queue has room for. The last ones are refused at once. */
	FLOOD(3) {
		@Override
		void play(LoadedCluster cluster) {
			int surplus = 1000;
			long[] refused = { 0 };
			for (int i = 0; i < OverloadRules.QUEUE_LIMIT + surplus; i++) {
				cluster.call(SECOND, (outcome) -> refused[0] += isRefusedAsOverload(outcome) ? 1 : 0);
			}
			cluster.pass(SECOND);
			if (refused[0] < surplus / 2 || refused[0] > 2L * surplus) {
				throw new Violation("limit", refused[0] + " calls were refused at once instead of about " + surplus);
			}
		}

		private static boolean isRefusedAsOverload(LoadedCluster.Outcome outcome) {
			return outcome.took().isZero() && outcome.result() instanceof AcquireResult.Unavailable unavailable
					&& unavailable.votes().get(0).detail().startsWith("overloaded: 100,000 requests");
		}
	};

	private static final Duration TENTH = Duration.ofMillis(100);

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final Duration survivingLease;

	Spell(int survivingLeaseSeconds) {
		this.survivingLease = Duration.ofSeconds(survivingLeaseSeconds);
	}

	/**
	 * The lease time of a lock that must stay held throughout the spell. It is long if
	 * the store is slow or away for seconds, because a lock stays held only if the store
	 * is back before the lease ends (guarantees.adoc#recovery-times).
	 */
	Duration survivingLease() {
		return this.survivingLease;
	}

	abstract void play(LoadedCluster cluster);

	/**
	 * The absence lasts until the circuit breakers are open, or the nodes count as down.
	 */
	private static void cutMinorityOffForAWhile(LoadedCluster cluster) {
		List<SimulatedConnection> minority = IntStream.range(cluster.quorum(), cluster.size())
			.mapToObj(cluster::connection)
			.toList();
		minority.forEach((connection) -> connection.cut(true));
		cluster.work(Duration.ofMillis(cluster.between(1500, 7000)));
		minority.forEach((connection) -> connection.cut(false));
	}

	private static long lockOperations(LoadedCluster cluster) {
		return cluster.nodes().stream().mapToLong(LimitedNode::lockOperations).sum();
	}

	private static void requireNoMoreWorkThan(int calls, LoadedCluster cluster, long before) {
		long operations = lockOperations(cluster) - before;
		if (operations > 2L * calls * cluster.size()) {
			throw new Violation("work",
					calls + " calls on " + cluster.size() + " nodes took " + operations + " acquires and releases");
		}
	}

	/** A node must not run ahead with grants that the other nodes never confirm. */
	private static void requireFewUnusedGrants(LoadedCluster cluster) {
		for (LimitedNode node : cluster.nodes()) {
			if (node.owned().size() > LoadedCluster.CALLS_PER_SECOND) {
				throw new Violation("work", "A node keeps " + node.owned().size() + " grants that nobody uses");
			}
		}
	}

	private static void requireThroughput(long granted, Duration duration) {
		long possible = duration.toSeconds() * LoadedCluster.CALLS_PER_SECOND;
		if (granted < 0.9 * possible) {
			throw new Violation("throughput", granted + " calls were served, but " + possible + " were possible");
		}
	}

}
