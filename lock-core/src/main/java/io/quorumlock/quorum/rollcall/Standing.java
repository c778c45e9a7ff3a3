package io.quorumlock.quorum.rollcall;

import java.time.Duration;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Answer.Offer;
import io.quorumlock.node.Operation.Report;
import io.quorumlock.node.Roll;
import io.quorumlock.time.Moment;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * What this instance has concluded from the answers to its beats on one node: whether it
 * is known, which roll it has, and whether it may report that roll. This class sends
 * nothing and has no timers.
 */
final class Standing {

	private final RollCallSettings settings;

	private final RollCallRules rules;

	private final Ticker ticker;

	/** The node's latest incarnation, or zero before the first answer. */
	private long incarnation;

	private long epoch;

	/** When the node created this instance's first entry of that incarnation. */
	private long enteredAt;

	/** The numbers of the latest beat that was sent, and of the latest that counted. */
	private long lastSent;

	private long lastHeard;

	private volatile @Nullable Moment knownUntil;

	private Roll roll = Roll.NONE;

	/** Until when the roll is good, or {@code null} if it is not. */
	private @Nullable Moment goodUntil;

	/** The name of the roll that was last given up, and the last beat sent before. */
	private long givenUp;

	private long givenUpAfter;

	/** Whether the node was sealed when it last voted. */
	private boolean wasSealed = true;

	private Outlook outlook = Outlook.KNOWN;

	/** How many members of this instance's roll have not reported it. */
	private int awaited;

	Standing(RollCallSettings settings, Ticker ticker) {
		this.settings = settings;
		this.rules = settings.rules();
		this.ticker = ticker;
	}

	long epoch() {
		return this.epoch;
	}

	Roll roll() {
		return this.roll;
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

	/** Returns the number of the latest beat, or zero if none was sent. */
	long lastSent() {
		return this.lastSent;
	}

	/** Returns the number for a beat that is about to be sent. */
	long nextBeat() {
		return ++this.lastSent;
	}

	/** Returns whether this instance is known. Any thread may call this method. */
	boolean isKnown() {
		Moment until = this.knownUntil;
		return until != null && until.isAhead(this.ticker);
	}

	/** Returns whether this instance would report its roll after a loss right now. */
	boolean hasGoodRoll() {
		return this.goodUntil != null && this.rules.wasGoodAtBeginning(this.goodUntil.remainingNanos(this.ticker), 0);
	}

	/** Returns until when the votes under a session count at most. */
	Moment trustedUntil(Moment askedAt, long askedIn) {
		Moment brief = this.settings.until(askedAt, this.rules.shortTime());
		return this.rules.trustedUntil(brief, this.knownUntil, askedIn == this.epoch);
	}

	/** Returns what this instance reports once it is ready. */
	Report report() {
		return (this.outlook == Outlook.CALLING && this.goodUntil != null) ? new Report(this.roll, this.enteredAt)
				: Report.NONE;
	}

	/** Gives up a roll for good. The next beats tell the node. */
	void giveUp(long name) {
		if (name != 0 && name != this.givenUp) {
			this.givenUp = name;
			this.givenUpAfter = this.lastSent;
		}
		if (this.rules.forgetsWhatIsGivenUp()) {
			this.roll = Roll.NONE;
			this.goodUntil = null;
		}
	}

	/**
	 * Draws the conclusions from the answer to a beat.
	 * @return whether the answer counts, which one that was overtaken does not
	 */
	boolean hear(Answer.Called answer, long number, Moment sentAt) {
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
		boolean isHandedOut = offer == Offer.ROLL || offer == Offer.GOOD_ROLL;
		boolean isKnown = isHandedOut || (isKnown() && offer != Offer.WAIT);
		this.knownUntil = isKnown ? this.settings.until(from, this.settings.guard()) : null;
		if (isHandedOut && this.rules.mayTake(number, this.givenUpAfter)) {
			this.roll = answer.roll();
			this.goodUntil = (offer == Offer.GOOD_ROLL) ? this.settings.until(from, this.settings.rollTime()) : null;
		}
		else if (offer == Offer.GIVE_UP || offer == Offer.WAIT) {
			giveUp(((offer == Offer.GIVE_UP) ? answer.roll() : this.roll).name());
		}
		if (answer.status().voting()) {
			this.wasSealed = answer.isComplete();
			this.outlook = isKnown ? Outlook.KNOWN : Outlook.NEWCOMER;
		}
		else {
			this.outlook = inQuarantine(answer);
			this.awaited = this.roll.members() - (this.roll.equals(answer.roll()) ? answer.takers() : 0);
		}
		return true;
	}

	private Outlook inQuarantine(Answer.Called answer) {
		if (answer.unsealedMillis() > 0 || (this.goodUntil == null && !this.wasSealed && this.roll.members() > 1)) {
			return Outlook.NOT_SEALED;
		}
		if (this.goodUntil == null) {
			return (this.roll.members() == 1) ? Outlook.ALONE : Outlook.NO_ROLL;
		}
		Duration age = this.settings.atLeast(Duration.ofMillis(answer.calledForMillis()));
		return this.rules.wasGoodAtBeginning(this.goodUntil.remainingNanos(this.ticker), age.toNanos())
				? Outlook.CALLING : Outlook.NO_ROLL;
	}

	/** Where this instance stood after the latest answer. */
	enum Outlook {

		/** The node votes, and this instance is known. */
		KNOWN,

		/** The node votes, and this instance waits for a roll. */
		NEWCOMER,

		/** The node is quarantined, and has users that do not take part. */
		NOT_SEALED,

		/** The node is quarantined, and this instance was its only user. */
		ALONE,

		/** The node is quarantined, and this instance had no good roll. */
		NO_ROLL,

		/** The node is quarantined, and this instance reports its roll. */
		CALLING;

		boolean isQuarantined() {
			return this != KNOWN && this != NEWCOMER;
		}

	}

}
