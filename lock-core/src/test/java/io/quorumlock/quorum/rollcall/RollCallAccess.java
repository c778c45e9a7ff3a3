package io.quorumlock.quorum.rollcall;

import io.quorumlock.node.Roll;

/** Lets the simulation look into the roll call. */
public final class RollCallAccess {

	private RollCallAccess() {
	}

	/** Returns the roll that an instance would report after a loss right now. */
	public static Roll goodRoll(RollCall instance, int node) {
		Standing standing = instance.standing(node);
		return standing.hasGoodRoll() ? standing.roll() : Roll.NONE;
	}

	public static boolean isKnown(RollCall instance, int node) {
		return instance.standing(node).isKnown();
	}

}
