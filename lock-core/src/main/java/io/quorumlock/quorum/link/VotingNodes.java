package io.quorumlock.quorum.link;

import java.util.List;

/**
 * The nodes that vote, each behind its link.
 */
public record VotingNodes(List<NodeLink> links, int quorum, RestartGuard guard) {

	public int size() {
		return this.links.size();
	}

	public NodeLink link(int node) {
		return this.links.get(node);
	}

	public String name(int node) {
		return this.links.get(node).name();
	}

	/** Whether the connections of all may have been dropped. */
	public boolean mayBeStale() {
		for (NodeLink link : this.links) {
			if (!link.mayBeStale()) {
				return false;
			}
		}
		return true;
	}

}
