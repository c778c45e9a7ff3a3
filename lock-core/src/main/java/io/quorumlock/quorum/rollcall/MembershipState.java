package io.quorumlock.quorum.rollcall;

import java.time.Duration;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Answer.Offer;
import io.quorumlock.node.MembershipView;
import io.quorumlock.node.Operation.Report;
import io.quorumlock.time.Moment;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * What this instance has concluded from the answers to its heartbeats on one node:
 * whether it is known, which membership view it has, and whether it may report that view.
 * This class sends nothing and has no timers.
 */
final class MembershipState {

	private final RollCallSettings settings;

	private final RollCallRules rules;

	private final Ticker ticker;

	/** The node's latest incarnation, or zero before the first answer. */
	private long incarnation;

	private long epoch;

	/** When the node created this instance's first entry of that incarnation. */
	private long enteredAt;

	/**
	 * The numbers of the latest heartbeat that was sent, and of the latest that counted.
	 */
	private long lastSent;

	private long lastHeard;

	private volatile @Nullable Moment knownUntil;

	private MembershipView view = MembershipView.NONE;

	/** Until when the view is good, or {@code null} if it is not. */
	private @Nullable Moment goodUntil;

	/**
	 * The name of the view that was last given up, and the last heartbeat sent before.
	 */
	private long givenUp;

	private long givenUpAfter;

	/** Whether the node was flagged when it last voted. */
	private boolean wasFlagged = true;

	private Outlook outlook = Outlook.KNOWN;

	/** How many members of this instance's view have not reported it. */
	private int awaited;

	MembershipState(RollCallSettings settings, Ticker ticker) {
		this.settings = settings;
		this.rules = settings.rules();
		this.ticker = ticker;
	}

	long epoch() {
		return this.epoch;
	}

	MembershipView view() {
		return this.view;
	}

	long givenUp() {
		return this.givenUp;
	}

	Outlook outlook() {
		return this.outlook;
	}

	int awaited() {
		return this.awaited;
	}

	/** Returns the number of the latest heartbeat, or zero if none was sent. */
	long lastSent() {
		return this.lastSent;
	}

	/** Returns the number for a heartbeat that is about to be sent. */
	long nextHeartbeat() {
		return ++this.lastSent;
	}

	/** Returns whether this instance is known. Any thread may call this method. */
	boolean isKnown() {
		Moment until = this.knownUntil;
		return until != null && until.isAhead(this.ticker);
	}

	/** Returns until when the votes under a session count at most. */
	Moment trustedUntil(Moment askedAt, long askedIn) {
		Moment brief = this.settings.until(askedAt, this.rules.shortTime());
		return this.rules.trustedUntil(brief, this.knownUntil, askedIn == this.epoch);
	}

	/** Returns what this instance reports once it is ready. */
	Report report() {
		return (this.outlook == Outlook.REPORTING && this.goodUntil != null) ? new Report(this.view, this.enteredAt)
				: Report.NONE;
	}

	/** Gives up a view for good. The next heartbeats tell the node. */
	void giveUp(long name) {
		if (name != 0 && name != this.givenUp) {
			this.givenUp = name;
			this.givenUpAfter = this.lastSent;
		}
		if (this.rules.forgetsWhatIsGivenUp()) {
			this.view = MembershipView.NONE;
			this.goodUntil = null;
		}
	}

	/**
	 * Draws the conclusions from the answer to a heartbeat.
	 * @return whether the answer counts, which one that was overtaken does not
	 */
	boolean hear(Answer.RollCallStatus answer, long number, Moment sentAt) {
		if (number <= this.lastHeard) {
			return false;
		}
		this.lastHeard = number;
		if (answer.status().incarnation() != this.incarnation) {
			this.incarnation = answer.status().incarnation();
			this.enteredAt = answer.enteredAt();
			this.epoch++;
		}
		Moment from = this.rules.countsFrom(sentAt, Moment.now(this.ticker));
		Offer offer = answer.offer();
		boolean isHandedOut = offer == Offer.VIEW || offer == Offer.GOOD_VIEW;
		boolean isKnown = isHandedOut || (isKnown() && offer != Offer.WAIT);
		this.knownUntil = isKnown ? this.settings.until(from, this.settings.guard()) : null;
		if (isHandedOut && this.rules.mayTake(number, this.givenUpAfter)) {
			this.view = answer.view();
			this.goodUntil = (offer == Offer.GOOD_VIEW) ? this.settings.until(from, this.settings.viewTime()) : null;
		}
		else if (offer == Offer.GIVE_UP || offer == Offer.WAIT) {
			giveUp(((offer == Offer.GIVE_UP) ? answer.view() : this.view).name());
		}
		if (answer.status().voting()) {
			this.wasFlagged = answer.isComplete();
			this.outlook = isKnown ? Outlook.KNOWN : Outlook.NEWCOMER;
		}
		else {
			this.outlook = inQuarantine(answer);
			this.awaited = this.view.members() - (this.view.equals(answer.view()) ? answer.takers() : 0);
		}
		return true;
	}

	private Outlook inQuarantine(Answer.RollCallStatus answer) {
		if (answer.unflaggedMillis() > 0 || (this.goodUntil == null && !this.wasFlagged && this.view.members() > 1)) {
			return Outlook.NOT_FLAGGED;
		}
		if (this.goodUntil == null) {
			return (this.view.members() == 1) ? Outlook.ALONE : Outlook.NO_VIEW;
		}
		Duration age = this.settings.atLeast(Duration.ofMillis(answer.calledForMillis()));
		return this.rules.wasGoodAtBeginning(this.goodUntil.remainingNanos(this.ticker), age.toNanos())
				? Outlook.REPORTING : Outlook.NO_VIEW;
	}

	/** Where this instance stood after the latest answer. */
	enum Outlook {

		/** The node votes, and this instance is known. */
		KNOWN,

		/** The node votes, and this instance waits for a view. */
		NEWCOMER,

		/** The node is quarantined, and has users that do not take part. */
		NOT_FLAGGED,

		/** The node is quarantined, and this instance was its only user. */
		ALONE,

		/** The node is quarantined, and this instance had no good view. */
		NO_VIEW,

		/** The node is quarantined, and this instance reports its view. */
		REPORTING;

		boolean isQuarantined() {
			return this != KNOWN && this != NEWCOMER;
		}

	}

}
