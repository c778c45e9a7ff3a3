package io.quorumlock.quorum.rollcall;

import java.time.Duration;

import io.quorumlock.node.MembershipRules;
import io.quorumlock.quorum.rollcall.legacy.ProtocolFlagDelay;
import io.quorumlock.time.Moment;
import org.jspecify.annotations.Nullable;

/**
 * An instance's times and decisions in the roll call. They are overridable methods of one
 * class so that the simulation can shorten the times, break each rule, and show that it
 * is needed. All instances of a store must agree on the short time, so it is no setting.
 */
public class RollCallRules {

	/** Returns how long a newcomer counts a vote, and how long a roll call takes. */
	protected Duration shortTime() {
		return MembershipRules.SHORT_TIME;
	}

	/** Returns the moment from which an answer counts, which is when it was asked for. */
	Moment countsFrom(Moment sentAt, Moment answeredAt) {
		return sentAt;
	}

	/**
	 * Returns whether the membership view in an answer may be taken. A heartbeat from
	 * before a view was given up may be answered with that very view.
	 */
	boolean mayTake(long number, long givenUpAfter) {
		return number > givenUpAfter;
	}

	/** Returns whether a view that was given up is no longer reported. */
	boolean forgetsWhatIsGivenUp() {
		return true;
	}

	/**
	 * Returns until when a vote counts at most. A vote from before a loss may arrive
	 * after its newcomer has become known in the next incarnation.
	 * @param brief the end of the short time
	 */
	Moment trustedUntil(Moment brief, @Nullable Moment knownUntil, boolean isOfPresentEpoch) {
		return (knownUntil != null && isOfPresentEpoch && knownUntil.nanos() - brief.nanos() > 0) ? knownUntil : brief;
	}

	boolean isReady(InstanceHoldings holdings, int node, long epoch) {
		return holdings.areSessionsOf(node, epoch) && !holdings.countsFormerVote(node);
	}

	/**
	 * Returns whether a view was good when the incarnation began.
	 * @param leftNanos how much longer the view is good, which may be negative
	 * @param ageNanos how old the incarnation is at least
	 */
	boolean wasGoodAtBeginning(long leftNanos, long ageNanos) {
		return leftNanos + ageNanos > 0;
	}

	/**
	 * Returns whether a protocol flag that is broken again is the last. See
	 * {@link ProtocolFlagDelay}.
	 */
	boolean givesUpFlagging() {
		return true;
	}

	/** Returns whether an instance that shuts down is removed from the views. */
	boolean leaves(boolean keepsLocks) {
		return !keepsLocks;
	}

}
