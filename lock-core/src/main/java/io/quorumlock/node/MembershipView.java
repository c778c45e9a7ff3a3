package io.quorumlock.node;

/**
 * A membership view, which stands for the instances that had an entry on a node when the
 * view began. Nobody keeps a list of these members.
 *
 * @param name the time at which the view began, in microseconds of the node's clock. No
 * other view of the node has this name
 * @param members how many members the view has
 */
public record MembershipView(long name, int members) {

	/** Takes the place of a missing view. */
	public static final MembershipView NONE = new MembershipView(0, 0);

}
