package io.quorumlock.quorum.lease;

import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;

import io.quorumlock.LossCause;
import io.quorumlock.node.MembershipRules;
import io.quorumlock.quorum.session.Session;
import io.quorumlock.time.Moment;
import io.quorumlock.time.Ticker;

/**
 * Describes how a lease was lost.
 *
 * @param cause the cause of the loss
 * @param detail further words for messages, which may be empty
 */
record LeaseLoss(LossCause cause, String detail) {

	/** The loss that a test causes. */
	static final LeaseLoss SIMULATED = new LeaseLoss(LossCause.NOT_RENEWED, "simulated by a test");

	private static final String NEWCOMER = "the lease lasted only " + MembershipRules.SHORT_TIME.toSeconds()
			+ " s, because this instance was new and had not yet been admitted in the roll call";

	static LeaseLoss of(LossCause cause) {
		return new LeaseLoss(cause, "");
	}

	/**
	 * Finds out why a lease has expired: either the nodes did not confirm its renewal in
	 * time, or this process was paused. Any thread may call this method.
	 */
	static LeaseLoss expired(LeaseGroup group, VoterSet voterSet) {
		if (!voterSet.isShortened()) {
			return expired(group, voterSet, group.leaseTime().toNanos());
		}
		LeaseLoss loss = expired(group, voterSet, MembershipRules.SHORT_TIME.toNanos());
		return new LeaseLoss(loss.cause(),
				(loss.cause() == LossCause.HELD_UP) ? loss.detail() + "; " + NEWCOMER : NEWCOMER);
	}

	private static LeaseLoss expired(LeaseGroup group, VoterSet voterSet, long leaseNanos) {
		String breakdown = group.thread().breakdown().describe();
		if (breakdown != null) {
			return new LeaseLoss(LossCause.NOT_RENEWED, breakdown);
		}
		Ticker ticker = group.thread().ticker();
		long overdue = ticker.nanos() - voterSet.deadline().nanos();
		long heldUp = Math.max(overdue, group.sessions().lateWithin(leaseNanos / 2));
		if (overdue > leaseNanos / 10 || heldUp > leaseNanos / 2) {
			return new LeaseLoss(LossCause.HELD_UP, "for at least " + TimeUnit.NANOSECONDS.toMillis(heldUp) + " ms");
		}
		if (overdue < -leaseNanos / 10) {
			return new LeaseLoss(LossCause.HELD_UP, "the machine slept, or its clock was set forward");
		}
		return new LeaseLoss(LossCause.NOT_RENEWED, group.thread().timers().inThread() ? missing(group) : "");
	}

	/** Names the nodes on which the session is no longer valid. */
	private static String missing(LeaseGroup group) {
		StringJoiner names = new StringJoiner(", ", "", " did not confirm it").setEmptyValue("");
		for (int node = 0; node < group.nodes().size(); node++) {
			Session session = group.sessions().current(node);
			Moment deadline = (session != null) ? session.deadline() : null;
			if (deadline == null || !deadline.isAhead(group.thread().ticker())) {
				names.add(group.nodes().name(node));
			}
		}
		return names.toString();
	}

}
