package io.quorumlock.node.set;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The node sets of the other instances, as each node has reported them last, and the
 * conflicts that the {@link ConflictMemory} keeps beyond that. Times are ticks of the
 * {@link NodeSetGuard}. Engine thread only.
 */
final class PeerReports {

	/** The first tick may follow at once, so only two ticks include a whole interval. */
	private static final int RETURN_TICKS = 2;

	private final Map<String, NodeReport> reports = new HashMap<>();

	private final Supplier<List<PeerNodeSet>> elsewhere;

	private final ConflictMemory memory;

	PeerReports(NodeSetGuardSettings settings, ListedNodes listed) {
		this.elsewhere = settings.elsewhere();
		this.memory = new ConflictMemory(settings, listed);
	}

	void record(String node, RegisteredPeers peers, long now) {
		NodeReport before = this.reports.get(node);
		this.reports.put(node,
				new NodeReport(new LinkedHashSet<>(peers.others()), now, completeFrom(before, now), false));
		this.memory.record(node, peers, (before != null) ? before.others() : Set.of());
		this.memory.review(this.reports);
	}

	private static long completeFrom(@Nullable NodeReport before, long now) {
		if (before == null) {
			return (now > 0) ? now + RETURN_TICKS : 0;
		}
		return before.isLost() ? now + RETURN_TICKS : before.completeFrom();
	}

	void lost(String node) {
		this.reports.computeIfPresent(node, (name, report) -> report.lost());
		this.memory.review(this.reports);
	}

	void remove(String node) {
		this.reports.remove(node);
	}

	void expireBefore(long tick) {
		this.reports.values().removeIf((each) -> each.at() < tick);
		this.memory.review(this.reports);
	}

	boolean isEmpty() {
		return this.reports.isEmpty();
	}

	/** Returns the sets in the latest report of each node. */
	List<PeerNodeSet> reported() {
		return this.reports.values().stream().flatMap((each) -> each.others().stream()).toList();
	}

	/** Returns the instances that could win the same lock as one with the given set. */
	Stream<PeerNodeSet> conflicts(PeerNodeSet self) {
		List<PeerNodeSet> reported = reported();
		Set<String> here = reported.stream()
			.filter((each) -> !each.elsewhere())
			.map(PeerNodeSet::instance)
			.collect(Collectors.toSet());
		return Stream.of(reported, this.elsewhere.get(), this.memory.conflicts())
			.flatMap(Collection::stream)
			.filter((other) -> !(other.elsewhere() && here.contains(other.instance())) && !self.excludes(other));
	}

	/** Returns the unreadable nodes because of which an unseen instance still counts. */
	List<String> keptBy(PeerNodeSet other) {
		return this.memory.keptBy(other);
	}

}
