package io.quorumlock.node.set;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The node sets of the other instances, as each node has reported them last. Times are
 * ticks of the {@link NodeSetGuard}. Engine thread only.
 */
final class PeerReports {

	private final Map<String, Report> reports = new HashMap<>();

	private final Supplier<List<PeerNodeSet>> elsewhere;

	/**
	 * Creates an empty collection.
	 * @param elsewhere supplies the instances that were last seen in other stores
	 */
	PeerReports(Supplier<List<PeerNodeSet>> elsewhere) {
		this.elsewhere = elsewhere;
	}

	void record(String node, RegisteredPeers peers, long now) {
		this.reports.put(node, new Report(peers.others(), now));
	}

	void remove(String node) {
		this.reports.remove(node);
	}

	void expireBefore(long tick) {
		this.reports.values().removeIf((each) -> each.since() < tick);
	}

	boolean isEmpty() {
		return this.reports.isEmpty();
	}

	/** Returns the instances that could win the same lock as one with the given set. */
	Stream<PeerNodeSet> conflicts(PeerNodeSet self) {
		List<PeerNodeSet> reported = this.reports.values().stream().flatMap((each) -> each.others().stream()).toList();
		Set<String> here = reported.stream()
			.filter((each) -> !each.elsewhere())
			.map(PeerNodeSet::instance)
			.collect(Collectors.toSet());
		return Stream.concat(reported.stream(), this.elsewhere.get().stream())
			.filter((other) -> !(other.elsewhere() && here.contains(other.instance())) && !self.excludes(other));
	}

	/** The sets that one node has reported, and the tick at which it did so. */
	private record Report(List<PeerNodeSet> others, long since) {

	}

}
