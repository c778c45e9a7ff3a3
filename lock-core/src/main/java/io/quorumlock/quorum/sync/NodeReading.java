package io.quorumlock.quorum.sync;

/**
 * What this instance has last read from one node.
 *
 * @param node the index of the node
 * @param isSettled whether the node {@linkplain SyncRules#isSettled has settled} in its
 * incarnation
 */
record NodeReading(int node, long incarnation, boolean isSettled, SyncRecord stored) {

	SyncMark mark() {
		return this.stored.mark();
	}

}
