package io.quorumlock.node;

/**
 * What a node stores for an instance that takes part in the roll call. The entry counts
 * only until it expires, and only in its own incarnation.
 *
 * @param incarnation the incarnation of the node in which the entry was created
 * @param enteredAt when the entry was created, in microseconds of the node's clock. An
 * entry that has expired gets a new time when it is created again
 * @param view the name of the view that the instance has last taken or reported, or zero
 * @param expiresAt when the entry expires, in milliseconds of the node's clock
 */
public record MembershipEntry(long incarnation, long enteredAt, long view, long expiresAt) {

	MembershipEntry on(MembershipView taken) {
		return new MembershipEntry(this.incarnation, this.enteredAt, taken.name(), this.expiresAt);
	}

	MembershipEntry until(long millis) {
		return new MembershipEntry(this.incarnation, this.enteredAt, this.view, millis);
	}

}
