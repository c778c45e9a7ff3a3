package io.quorumlock.node;

import java.util.Map;

/**
 * A part of what a node keeps beyond the end of a lease. It has no grants, sessions or
 * waiters.
 *
 * @param values the saved values by their ids, each of which consists of the key, a slash
 * and the name of the lock
 * @param highestTokens the highest token of each name
 * @param sweptToken the highest token of all the names that the node has removed, which
 * counts for every name, or zero
 */
public record SavedState(Map<String, Answer.Saved> values, Map<String, Long> highestTokens, long sweptToken) {

	public boolean isEmpty() {
		return this.values.isEmpty() && this.highestTokens.isEmpty() && this.sweptToken == 0;
	}

}
