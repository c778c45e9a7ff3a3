package io.quorumlock.quorum.rollcall;

/**
 * The sessions and leases of this instance, as far as the roll call needs them. An
 * <em>epoch</em> counts the incarnations of a node that this instance has heard of.
 */
public interface InstanceHoldings {

	/** Renews all sessions on a node now. */
	void renew(int node);

	/** Returns whether the node has confirmed each present session in the epoch. */
	boolean areSessionsOf(int node, long epoch);

	/** Returns whether a lease still counts a vote that the node has forgotten. */
	boolean countsFormerVote(int node);

}
