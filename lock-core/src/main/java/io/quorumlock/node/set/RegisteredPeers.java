package io.quorumlock.node.set;

import java.util.List;

/**
 * The answer of a {@link NodeSetRegistry}.
 *
 * @param identity what all instances know the node by, whatever its address
 * @param others the node sets of other instances
 */
public record RegisteredPeers(String identity, List<PeerNodeSet> others, List<String> older) {

	public RegisteredPeers(String identity, List<PeerNodeSet> others) {
		this(identity, others, List.of());
	}

}
