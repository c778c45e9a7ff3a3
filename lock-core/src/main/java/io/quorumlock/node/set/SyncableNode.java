package io.quorumlock.node.set;

import java.util.List;
import java.util.function.BiConsumer;

import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.SyncOperation;

/** A node that runs each {@link SyncOperation}, and so can be given the saved state. */
public interface SyncableNode extends LeaseNode {

	/**
	 * Registers a listener for the node sets, which are the same for all nodes of a
	 * quorum. Called on the engine's thread, for at most one node of the quorum.
	 * @param listener receives the set of this instance and those of the other instances,
	 * at once and whenever they may have changed. Sets that equal this instance's set may
	 * be left out
	 */
	void watchNodeSets(BiConsumer<PeerNodeSet, List<PeerNodeSet>> listener);

}
