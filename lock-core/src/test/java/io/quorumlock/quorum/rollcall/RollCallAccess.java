package io.quorumlock.quorum.rollcall;

import io.quorumlock.node.MembershipView;

/** Lets the simulation look into the roll call. */
public final class RollCallAccess {

	private RollCallAccess() {
	}

	/** Returns the view that an instance would report after a loss right now. */
	public static MembershipView goodView(RollCall instance, int node) {
		MembershipState membership = instance.membership(node);
		return membership.hasGoodView() ? membership.view() : MembershipView.NONE;
	}

	public static boolean isKnown(RollCall instance, int node) {
		return instance.membership(node).isKnown();
	}

}
