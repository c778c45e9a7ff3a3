package io.quorumlock.node.set;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

import io.quorumlock.QuorumHealth;

/**
 * The nodes in the configuration of this instance, whether it uses them or not. This
 * class is thread-safe.
 */
final class ListedNodes {

	/** The name of each node in the health report, by its name in a node set. */
	private final Map<String, String> nodes = new ConcurrentSkipListMap<>();

	void add(String node, String nameInHealth) {
		this.nodes.putIfAbsent(node, nameInHealth);
	}

	/** Returns the names that the nodes have in a node set, in alphabetical order. */
	List<String> names() {
		return List.copyOf(this.nodes.keySet());
	}

	boolean isUp(String node, QuorumHealth health) {
		return health.nodes().stream().anyMatch((each) -> each.up() && each.node().equals(this.nodes.get(node)));
	}

	/**
	 * Returns whether another instance has the same addresses and quorum. It can then
	 * only differ in the servers that it has found there.
	 */
	boolean looksLike(PeerNodeSet other, int quorum) {
		return other.quorum() == quorum && other.names().equals(names());
	}

	/** Returns whether another instance has the same list, except for one node. */
	boolean differsInOneNode(PeerNodeSet other, int quorum) {
		List<String> theirs = other.names();
		return other.quorum() == quorum && theirs.size() == this.nodes.size()
				&& theirs.stream().filter((name) -> !this.nodes.containsKey(name)).count() == 1;
	}

	/** Shows the list of this instance beside the nodes of another instance. */
	String beside(PeerNodeSet other, int quorum) {
		return "this instance needs " + quorum + " of " + names() + ", instance " + other.instance() + " needs "
				+ other.votes();
	}

}
