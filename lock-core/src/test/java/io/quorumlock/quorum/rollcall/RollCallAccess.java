package io.quorumlock.quorum.rollcall;

import java.lang.reflect.Field;

import io.quorumlock.node.MembershipView;
import io.quorumlock.time.Moment;
import io.quorumlock.time.Ticker;

/** Lets the simulation look into the roll call. */
public final class RollCallAccess {

	private static final Field GOOD_UNTIL = field("goodUntil");

	private static final Field RULES = field("rules");

	private static final Field TICKER = field("ticker");

	private RollCallAccess() {
	}

	/** Returns the view that an instance would report after a loss right now. */
	public static MembershipView goodView(RollCall instance, int node) {
		MembershipState membership = instance.membership(node);
		Moment goodUntil = (Moment) read(GOOD_UNTIL, membership);
		RollCallRules rules = (RollCallRules) read(RULES, membership);
		Ticker ticker = (Ticker) read(TICKER, membership);
		boolean isGood = goodUntil != null && rules.wasGoodAtBeginning(goodUntil.remainingNanos(ticker), 0);
		return isGood ? membership.view() : MembershipView.NONE;
	}

	public static boolean isKnown(RollCall instance, int node) {
		return instance.membership(node).isKnown();
	}

	private static Field field(String name) {
		try {
			Field field = MembershipState.class.getDeclaredField(name);
			field.setAccessible(true);
			return field;
		}
		catch (NoSuchFieldException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static Object read(Field field, MembershipState membership) {
		try {
			return field.get(membership);
		}
		catch (IllegalAccessException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
