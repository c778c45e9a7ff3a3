package io.quorumlock.simulation;

import java.util.HashMap;
import java.util.Map;

/**
 * Knows at which times of a history the conditions of the guarantees hold. A fault
 * suspends a check only for as long as its effects can last.
 */
final class Conditions {

	/** One lease time on the slowest clock that lies within the allowed drift. */
	private static final long LEASE_NANOS = Plan.LEASE.toNanos() * 102 / 100;

	/** A quarantine, and the time to notice the fault and to connect again. */
	private static final long RECOVERY_NANOS = LEASE_NANOS + 1_200_000_000;

	private final World world;

	private final Plan plan;

	private final Map<SimulatedHost, Long> emptiedAt = new HashMap<>();

	private long exclusiveFrom;

	private int outages;

	private long calmFrom;

	Conditions(World world, Plan plan) {
		this.world = world;
		this.plan = plan;
		if (plan.has(Fault.DRIFT_BEYOND)) {
			// guarantees.adoc#clocks: the clock rates differ throughout the history
			this.exclusiveFrom = Long.MAX_VALUE;
		}
	}

	/** Returns whether a lock is now promised to have only one holder. */
	boolean isExclusive() {
		return this.world.now() >= this.exclusiveFrom;
	}

	/** Returns whether that has been promised without a break since the given time. */
	boolean isExclusiveSince(long time) {
		return time >= this.exclusiveFrom;
	}

	/**
	 * Notes that a node is about to end leases too early. Until each holder has reached
	 * the node or its deadline, a lock may have two holders (guarantees.adoc#clocks).
	 */
	void leasesEndEarly() {
		this.exclusiveFrom = Math.max(this.exclusiveFrom, this.world.now() + LEASE_NANOS);
	}

	/**
	 * Notes that a node is about to lose all its data, including the longest guard. A
	 * client with a short guard may then take a lock that another client still holds
	 * (guarantees.adoc#different-guards).
	 */
	void empties(SimulatedHost host) {
		this.emptiedAt.put(host, this.world.now());
		if (this.plan.has(Fault.SHORT_GUARDS) || !isExclusive()) {
			leasesEndEarly();
		}
	}

	/**
	 * Notes that a node is about to begin a quarantine with the guard that it has kept.
	 * Within one guard after the node was emptied, that may be the guard of the neighbor
	 * (the further conditions of guarantees.adoc#different-guards).
	 */
	void restarts(SimulatedHost host) {
		if (!isExclusive()) {
			// In a quarantine, each of two holders still counts its earlier vote
			leasesEndEarly();
		}
		Long emptied = this.emptiedAt.get(host);
		if (emptied != null && this.plan.has(Fault.SHORT_NEIGHBOR)) {
			this.exclusiveFrom = Math.max(this.exclusiveFrom, emptied + LEASE_NANOS);
		}
	}

	/** Notes a fault that keeps callers from free locks until {@link #outageEnds()}. */
	void outageBegins() {
		this.outages++;
	}

	void outageEnds() {
		this.outages--;
		disturbed();
	}

	/** Notes a fault that is over at once, but from which the clients have to recover. */
	void disturbed() {
		this.calmFrom = this.world.now() + RECOVERY_NANOS;
	}

	/**
	 * Returns since when all clients have been served by all nodes, which is now or later
	 * during an outage or a quarantine (guarantees.adoc#recovery-times).
	 */
	long calmSince() {
		return (this.outages > 0) ? this.world.now() : this.calmFrom;
	}

}
