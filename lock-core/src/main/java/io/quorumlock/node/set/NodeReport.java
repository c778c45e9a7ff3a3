package io.quorumlock.node.set;

import java.util.Set;

/**
 * What a node has reported last. Times are ticks of the {@link NodeSetGuard}.
 *
 * @param others the node sets of the other instances
 * @param at when the node has answered
 * @param completeFrom when the other instances have had time to register on the node
 * @param isLost whether the connection has ended since
 */
record NodeReport(Set<PeerNodeSet> others, long at, long completeFrom, boolean isLost) {

	NodeReport lost() {
		return new NodeReport(this.others, this.at, this.completeFrom, true);
	}

	/** Returns whether this instance may merely have been the first to reach the node. */
	boolean hasJustReturned() {
		return this.at < this.completeFrom;
	}

}
