package io.quorumlock.node.set;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.UnfitServerException;
import org.jspecify.annotations.Nullable;

/** The nodes that this instance uses or has recently lost. Engine thread only. */
final class OwnNodeSet {

	private final NodeSetGuardSettings settings;

	/** The nodes by name, in the order in which they were added. */
	private final Map<String, UsedNode> nodes = new LinkedHashMap<>();

	OwnNodeSet(NodeSetGuardSettings settings) {
		this.settings = settings;
	}

	@Nullable UsedNode get(String node) {
		return this.nodes.get(node);
	}

	void put(String node, UsedNode used) {
		this.nodes.put(node, used);
	}

	@Nullable UsedNode remove(String node) {
		return this.nodes.remove(node);
	}

	void removeLostBefore(long tick) {
		this.nodes.values().removeIf((used) -> used.registry == null && used.lostAt < tick);
	}

	boolean isEmpty() {
		return this.nodes.isEmpty();
	}

	boolean reachesQuorum() {
		return this.nodes.size() >= this.settings.quorum();
	}

	/** Runs an action for each node. The action may change this set. */
	void forEach(BiConsumer<String, UsedNode> action) {
		new LinkedHashMap<>(this.nodes).forEach(action);
	}

	List<String> latestFirst() {
		List<String> names = new ArrayList<>(this.nodes.keySet());
		Collections.reverse(names);
		return names;
	}

	/** Returns the registries of the nodes that are connected. */
	List<NodeSetRegistry> registries() {
		return this.nodes.values().stream().map((used) -> used.registry).filter(Objects::nonNull).toList();
	}

	/** Returns the identity of a node, or an empty string if it is not in this set. */
	String identityOf(String node) {
		UsedNode used = this.nodes.get(node);
		return (used != null) ? used.identity : "";
	}

	/** Throws an exception if a node in this set has the identity of a further server. */
	void requireUnique(String identity, NodeSetRegistry registry) {
		this.nodes.forEach((name, used) -> {
			if (used.identity.equals(identity)) {
				throw new UnfitServerException(Kind.NODE_SET,
						"it has the identity of " + name
								+ ", so it is listed twice or its data is a copy; remove one of the two from lock.nodes"
								+ registry.remedyForCopy().map((remedy) -> ", or, " + remedy).orElse(""));
			}
		});
	}

	/**
	 * Lets each node that another instance does not use check its address. That instance
	 * may have found another server there, and must not use it while this one stays.
	 */
	void lookUpUnshared(List<PeerNodeSet> others) {
		forEach((name, used) -> {
			if (used.registry != null
					&& others.stream().anyMatch((other) -> !other.nodes().containsKey(used.identity))) {
				used.registry.lookUpAgain();
			}
		});
	}

	/** Returns this set in the form in which it is registered. */
	PeerNodeSet entry() {
		Map<String, String> nodes = new HashMap<>();
		this.nodes.forEach((name, used) -> nodes.put(used.identity, name));
		return PeerNodeSet.of(this.settings.member().instance(), this.settings.format(), this.settings.quorum(), nodes);
	}

	/** Returns the entry that this instance would have with one more node. */
	PeerNodeSet with(String node, String identity) {
		PeerNodeSet self = entry();
		Map<String, String> nodes = new HashMap<>(self.nodes());
		nodes.put(identity, node);
		return PeerNodeSet.of(self.instance(), self.format(), self.quorum(), nodes);
	}

}
