package io.quorumlock.node;

/**
 * A roll, which stands for the instances that had an entry on a node when the roll began.
 * Nobody keeps a list of these members.
 *
 * @param name the time at which the roll began, in microseconds of the node's clock. No
 * other roll of the node has this name
 * @param members how many members the roll has
 */
public record MembershipView(long name, int members) {

	/** Stands in for a missing roll. */
	public static final MembershipView NONE = new MembershipView(0, 0);

}
