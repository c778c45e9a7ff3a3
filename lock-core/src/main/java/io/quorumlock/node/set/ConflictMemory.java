package io.quorumlock.node.set;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Remembers the instances that conflict with this one, for as long as their absence
 * proves nothing. A conflict is kept while both of these hold:
 * <ul>
 * <li>A node that both instances list is unreadable.</li>
 * <li>The other instance's nodes, less those that answer without its entry, still reach
 * its quorum.</li>
 * </ul>
 * A server with a new identity answers for the former server at its address, and a newer
 * registration under the same instance id replaces the remembered one. Nothing is stored,
 * so a restart ends the memory. Engine thread only.
 */
final class ConflictMemory {

	private final NodeSetGuardSettings settings;

	private final ListedNodes listed;

	/** The identity that each node has reported last, even if it was then refused. */
	private final Map<String, String> identities = new HashMap<>();

	/** The node behind each identity, including former identities that an entry names. */
	private final Map<String, String> addresses = new HashMap<>();

	/** The newest entries of each instance id. Several processes may share an id. */
	private final Map<String, List<PeerNodeSet>> newest = new HashMap<>();

	/** The known conflicts, each with the unreadable nodes that keep it, if any. */
	private Map<PeerNodeSet, List<String>> conflicts = Map.of();

	ConflictMemory(NodeSetGuardSettings settings, ListedNodes listed) {
		this.settings = settings;
		this.listed = listed;
	}

	/**
	 * Notes the answer of a node.
	 * @param before the entries in its previous answer, which are no news
	 */
	void record(String node, RegisteredPeers peers, Set<PeerNodeSet> before) {
		this.identities.put(node, peers.identity());
		this.addresses.put(peers.identity(), node);
		peers.others()
			.stream()
			.filter((other) -> !other.elsewhere())
			.collect(Collectors.groupingBy(PeerNodeSet::instance))
			.forEach((instance, entries) -> this.newest.merge(instance, entries,
					(known, found) -> before.containsAll(found) ? known : found));
	}

	/** Learns the conflicts in the reports, and forgets those that they disprove. */
	void review(Map<String, NodeReport> reports) {
		PeerNodeSet self = withAllNodes();
		Map<PeerNodeSet, List<String>> kept = new LinkedHashMap<>();
		Set<String> instances = new HashSet<>();
		Set<String> named = new HashSet<>(this.identities.values());
		for (PeerNodeSet other : this.newest.values().stream().flatMap(List::stream).toList()) {
			boolean isReported = reports.values().stream().anyMatch((report) -> report.others().contains(other));
			if ((isReported || this.conflicts.containsKey(other)) && !self.excludes(other)) {
				List<String> hiding = nodesThatMayHide(other, reports);
				if (isReported || !hiding.isEmpty()) {
					kept.put(other, hiding);
				}
			}
			if (isReported || kept.containsKey(other)) {
				instances.add(other.instance());
				named.addAll(other.nodes().keySet());
			}
		}
		this.conflicts = kept;
		this.newest.keySet().retainAll(instances);
		this.addresses.keySet().retainAll(named);
	}

	/**
	 * Returns the set that this instance would have if it used each node that it knows.
	 */
	private PeerNodeSet withAllNodes() {
		Map<String, String> nodes = new HashMap<>();
		this.identities.forEach((node, identity) -> nodes.put(identity, node));
		return PeerNodeSet.of(this.settings.member().instance(), this.settings.format(), this.settings.quorum(), nodes);
	}

	/**
	 * Returns the unreadable nodes that both instances list. The result is empty if a
	 * node shows the other instance, or if that instance cannot have a quorum.
	 */
	private List<String> nodesThatMayHide(PeerNodeSet other, Map<String, NodeReport> reports) {
		List<String> shared = sharedWith(other);
		// With equal lists, a server has only changed its identity, which must cost no
		// wait
		boolean listsDiffer = shared.size() != other.nodes().size() || !shared.equals(this.listed.names());
		List<String> unreadable = new ArrayList<>();
		int possibleVotes = other.nodes().size();
		for (String node : shared) {
			NodeReport report = reports.get(node);
			if (report != null && !report.isLost() && report.others().contains(other)) {
				return List.of();
			}
			if (report == null || report.isLost() || (listsDiffer && report.hasJustReturned())) {
				unreadable.add(node);
			}
			else {
				possibleVotes--;
			}
		}
		return (possibleVotes >= other.quorum()) ? unreadable : List.of();
	}

	/** Recognizes a node by its identity, or else by its address. */
	private List<String> sharedWith(PeerNodeSet other) {
		return other.nodes()
			.entrySet()
			.stream()
			.map((node) -> this.addresses.getOrDefault(node.getKey(), node.getValue()))
			.filter(this.listed.names()::contains)
			.distinct()
			.sorted()
			.toList();
	}

	Set<PeerNodeSet> conflicts() {
		return this.conflicts.keySet();
	}

	/** Returns the unreadable nodes because of which an unseen instance still counts. */
	List<String> keptBy(PeerNodeSet other) {
		return this.conflicts.getOrDefault(other, List.of());
	}

}
