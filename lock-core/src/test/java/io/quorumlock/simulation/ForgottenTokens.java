package io.quorumlock.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.node.Operation;

/**
 * The tokens that a later holder need not exceed (guarantees.adoc#one-server). All of the
 * following is true of such a token:
 * <ul>
 * <li>The clocks of the history differ by more than a restart guard.
 * <li>A node that knew the token has lost data.
 * <li>After that loss, there was a quorum in which no node knew the token.
 * <li>The token was above the floor that the node has taken from its clock.
 * </ul>
 */
final class ForgottenTokens {

	private final List<SimulatedHost> hosts;

	private final int quorum;

	private final Plan plan;

	/** The highest token of each name that any node knew before a loss. */
	private final Map<String, Long> known = new HashMap<>();

	private final List<Range> forgotten = new ArrayList<>();

	ForgottenTokens(List<SimulatedHost> hosts, int quorum, Plan plan) {
		this.hosts = hosts;
		this.quorum = quorum;
		this.plan = plan;
	}

	void beforeLoss(SimulatedNode node) {
		if (this.plan.hasWrongClocks()) {
			node.names(Operation.ListHeld.BEGINNING)
				.records()
				.forEach((name, record) -> this.known.merge(name, record.highestToken(), Math::max));
		}
	}

	void afterLoss(SimulatedNode node) {
		// A clock that is set back takes the floor with it
		boolean mayBeSet = this.plan.has(Fault.NODE_STEP) || this.plan.has(Fault.NODE_CLOCK_CORRECTED);
		long floor = mayBeSet ? 0 : node.nowMicros() + this.plan.shortestGuard().toNanos() / 1000;
		this.known.forEach((name, highest) -> this.forgotten
			.add(new Range(name, Math.max(floor, knownToEachQuorum(name)), highest)));
	}

	private long knownToEachQuorum(String name) {
		return this.hosts.stream()
			.mapToLong((host) -> host.node().name(name).highestToken())
			.sorted()
			.toArray()[this.quorum - 1];
	}

	/** Returns whether a token of one of the given names may have been forgotten. */
	boolean contains(List<String> names, long token) {
		return this.forgotten.stream()
			.anyMatch((range) -> names.contains(range.name()) && token > range.above() && token <= range.highest());
	}

	private record Range(String name, long above, long highest) {
	}

}
