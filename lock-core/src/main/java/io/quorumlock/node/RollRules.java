package io.quorumlock.node;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

import io.quorumlock.node.Answer.Offer;
import io.quorumlock.node.Operation.Intent;
import io.quorumlock.node.RollRecord.State;
import org.jspecify.annotations.Nullable;

/**
 * A node's share in the roll call: it hands out rolls while it votes, and counts the
 * reports while it is quarantined. The package {@code io.quorumlock.quorum.rollcall} has
 * the design note. Redis runs the same rules as {@code roll-rules.lua}.
 * <p>
 * An ordinary beat looks only at the {@link RollRecord} and at its own {@link RollEntry}.
 * The entries are counted when a roll begins, and when one of them may have expired.
 * <p>
 * Some methods are overridable so that the simulation can shorten the times, and break
 * one rule at a time.
 */
public class RollRules {

	/** How long a newcomer counts a vote, and therefore how long a roll call takes. */
	public static final Duration SHORT_TIME = Duration.ofSeconds(2);

	/** How long a roll stays good, unless the restart guard is shorter. */
	public static final Duration ROLL_TIME = Duration.ofSeconds(30);

	/**
	 * The channel on which a node announces that its roll has changed. A message has the
	 * name of the roll, followed by {@link #CURRENT} or {@link #OUTDATED}.
	 */
	public static final String CHANNEL = "rolls";

	/** The last word of the announcement of a new roll. */
	public static final String CURRENT = "current";

	/** The last word of the announcement that a roll should be given up. */
	public static final String OUTDATED = "outdated";

	/**
	 * Entries and rolls are held for this fraction longer than necessary, so that a
	 * database can prolong them just before it reads them.
	 */
	private static final int SLACK = 300;

	/** Returns for how long the node holds something that has to last for a time. */
	public static long heldMillis(long millis) {
		return millis + millis / SLACK;
	}

	/** Returns how long a roll stays good for an instance with a restart guard. */
	public static long rollMillis(long guardMillis) {
		return Math.min(guardMillis, ROLL_TIME.toMillis());
	}

	/**
	 * Creates the entry of a beat, unless it has one. A store must apply this decision,
	 * and make it visible to all other instances, before it reads the state on which the
	 * beat itself is decided.
	 * @return the decision, or {@code null} if the instance has an entry
	 */
	public final @Nullable Decision enter(Operation.Beat beat, NodeState node) {
		long incarnation = node.incarnation().startedAt();
		RollRecord stored = node.roll();
		RollRecord record = (stored != null && stored.incarnation() == incarnation) ? stored
				: RollRecord.first(incarnation, node.nowMillis());
		RollEntry entry = node.entry(beat.id());
		if (record.equals(stored) && entry != null && entry.incarnation() == incarnation
				&& entry.expiresAt() > node.nowMillis()) {
			return null;
		}
		RollRecord next = joined(record);
		RollEntry created = new RollEntry(incarnation, node.nowMicros(), 0,
				node.nowMillis() + heldMillis(beat.status().guardMillis()));
		return new Decision(new Answer.Ok(), null, null, null, null, new RollChange(next, created),
				announcements(record, next));
	}

	/**
	 * Decides a beat of an instance that has {@linkplain #enter entered}.
	 * @param incarnation the incarnation after the beat has told its restart guard
	 * @param isComplete whether only instances of this roll call can be using the node
	 * @param votesForInstance whether the quarantine is over for the restart guard of the
	 * beat, which may be longer than the one for which the node has waited
	 */
	final Outcome beat(Operation.Beat beat, Incarnation incarnation, boolean isComplete, boolean votesForInstance,
			NodeState node) {
		Turn turn = new Turn(beat, node);
		RollRecord before = turn.record;
		long enteredAt = turn.entry.enteredAt();
		boolean votes = incarnation.votes(node.nowMicros());
		if (!votes && beat.report().roll().name() != 0 && counts(beat.report(), turn.entry)) {
			turn.report(beat.report().roll());
		}
		if (givesUp(beat, turn.record, turn.entry)) {
			turn.record = turn.record.with(State.GIVEN_UP);
		}
		boolean lifts = !votes && isComplete && isBack(turn.record)
				&& node.nowMillis() - turn.record.calledAt() >= earliestLiftMillis();
		if (lifts) {
			turn.record = adopted(turn.record);
		}
		Offer offer = Offer.NONE;
		if (beat.intent() != Intent.STAYS) {
			turn.record = turn.record.outdated();
		}
		else if (handsOut(votesForInstance || lifts)) {
			turn.keepUpToDate(incarnation.seal());
			offer = turn.offer(isComplete);
		}
		return new Outcome(new RollChange(turn.record, turn.remainingEntry(votes || lifts)), enteredAt, offer, lifts,
				announcements(before, turn.record));
	}

	private static List<Decision.Message> announcements(RollRecord before, RollRecord after) {
		boolean isCurrent = after.state() == State.CURRENT;
		boolean isNews = isCurrent ? !after.roll().equals(before.roll()) : before.state() == State.CURRENT;
		return isNews
				? List
					.of(new Decision.Message(CHANNEL, Words.join(after.roll().name(), isCurrent ? CURRENT : OUTDATED)))
				: List.of();
	}

	/** Returns a time that lasts at least for a duration from now. */
	private static long prolonged(long until, long millis, NodeState node) {
		return (until < node.nowMillis() + millis) ? node.nowMillis() + heldMillis(millis) : until;
	}

	protected long shortMillis() {
		return SHORT_TIME.toMillis();
	}

	/** Returns how long a roll call must last, so that no vote of a newcomer is left. */
	protected long earliestLiftMillis() {
		return shortMillis();
	}

	/** Returns the record after an entry has been created. */
	protected RollRecord joined(RollRecord record) {
		return record.outdated();
	}

	/** In a quarantine, the entries of instances with a good roll may be missing. */
	protected boolean handsOut(boolean votes) {
		return votes;
	}

	/**
	 * Returns whether a report was made for this entry. It is then meant for this
	 * incarnation, and cannot be counted twice.
	 */
	protected boolean counts(Operation.Report report, RollEntry entry) {
		return report.enteredAt() == entry.enteredAt();
	}

	protected boolean isReportOf(Roll counted, Roll reported) {
		return counted.equals(reported);
	}

	/** Returns whether all members of a roll have reported it. */
	protected boolean isBack(RollRecord record) {
		return record.takers() > 0 && record.takers() >= record.roll().members();
	}

	/**
	 * Returns the record after a lift. The reported roll stays, as outdated and taken by
	 * all, because its members would report it again after the next loss.
	 */
	protected RollRecord adopted(RollRecord reported) {
		return reported;
	}

	/** Returns whether a beat gives up the roll, by naming it or by leaving. */
	protected boolean givesUp(Operation.Beat beat, RollRecord record, RollEntry entry) {
		long name = record.roll().name();
		return beat.givenUp() == name || (beat.intent() != Intent.STAYS && entry.roll() == name);
	}

	/** Returns whether an instance is asked to give up an outdated roll. */
	protected boolean mayGiveUp(RollRecord record, RollEntry entry) {
		return entry.roll() != 0 && entry.roll() == record.roll().name();
	}

	/** Returns whether an outdated roll can no longer end a quarantine. */
	protected boolean isVoid(RollRecord record, long nowMillis) {
		return record.state() == State.GIVEN_UP || record.takers() < record.roll().members()
				|| record.goodUntil() <= nowMillis;
	}

	/**
	 * Returns whether a roll may end a quarantine. Nobody could give up the roll of a
	 * lone instance that was killed, so its successor would have to wait.
	 */
	protected boolean isGood(Roll roll, boolean isComplete) {
		return isComplete && roll.members() > 1;
	}

	/** Returns until when a roll may be good, after it was handed out as good. */
	protected long goodUntil(RollRecord record, long rollMillis, NodeState node) {
		return prolonged(record.goodUntil(), rollMillis, node);
	}

	/**
	 * Returns whether an instance of version 0.4 may have a good list without the
	 * instances of this version. Their entries keep it from getting another good list.
	 */
	protected boolean awaitsLists(Seal seal, Attendance present, NodeState node) {
		return seal.isFormer() && node.hasFormerEntries()
				&& node.nowMillis() - present.presentSince() / 1000 < listMillis();
	}

	/** Returns how long a list of version 0.4 stays good at most. */
	protected long listMillis() {
		return ROLL_TIME.toMillis();
	}

	/**
	 * What a beat has done to the roll.
	 *
	 * @param enteredAt see {@link RollEntry#enteredAt()}
	 * @param lifts whether the quarantine ends
	 */
	record Outcome(RollChange change, long enteredAt, Offer offer, boolean lifts, List<Decision.Message> messages) {
	}

	/** The record and the entry while one beat changes them. */
	private final class Turn {

		private final Operation.Beat beat;

		private final NodeState node;

		private RollRecord record;

		private RollEntry entry;

		Turn(Operation.Beat beat, NodeState node) {
			this.beat = beat;
			this.node = node;
			this.record = Objects.requireNonNull(node.roll());
			this.entry = Objects.requireNonNull(node.entry(beat.id()));
		}

		/** Counts a report. Of several rolls, only the newest can still be complete. */
		void report(Roll reported) {
			if (reported.name() > this.record.roll().name() && !isBack(this.record)) {
				this.record = this.record.replacedBy(reported, State.OUTDATED, 0);
			}
			if (isReportOf(this.record.roll(), reported) && this.entry.roll() != this.record.roll().name()) {
				take(true);
			}
		}

		/** Notices expired entries, and replaces a roll that is void. */
		void keepUpToDate(Seal seal) {
			Attendance present = null;
			if (this.record.state() == State.CURRENT && this.record.recountAt() <= this.node.nowMillis()) {
				present = this.node.attendance();
				this.record = (present.entries() == this.record.roll().members())
						? this.record.countedUntil(present.firstExpiry()) : this.record.outdated();
			}
			if (this.record.state() != State.CURRENT && isVoid(this.record, this.node.nowMillis())) {
				present = (present != null) ? present : this.node.attendance();
				if (!awaitsLists(seal, present, this.node)) {
					long name = Math.max(this.node.nowMicros(), this.record.roll().name() + 1);
					this.record = this.record.replacedBy(new Roll(name, present.entries()), State.CURRENT,
							present.firstExpiry());
				}
			}
		}

		Offer offer(boolean isComplete) {
			if (this.record.state() != State.CURRENT) {
				return mayGiveUp(this.record, this.entry) ? Offer.GIVE_UP : Offer.WAIT;
			}
			boolean isGood = isGood(this.record.roll(), isComplete);
			take(isGood);
			return isGood ? Offer.GOOD_ROLL : Offer.ROLL;
		}

		private void take(boolean isGood) {
			int takers = this.record.takers() + ((this.entry.roll() != this.record.roll().name()) ? 1 : 0);
			long rollMillis = rollMillis(this.beat.status().guardMillis());
			this.record = this.record.takenBy(takers,
					isGood ? goodUntil(this.record, rollMillis, this.node) : this.record.goodUntil());
			this.entry = this.entry.on(this.record.roll());
		}

		/**
		 * Returns the entry after the beat. An instance that leaves a quarantined node
		 * without having reported keeps it for a moment, in order to report.
		 */
		@Nullable RollEntry remainingEntry(boolean votes) {
			if (this.beat.intent() != Intent.LEAVES) {
				return this.entry.until(prolonged(this.entry.expiresAt(), this.beat.status().guardMillis(), this.node));
			}
			return (votes || this.entry.roll() != 0) ? null : this.entry.until(this.node.nowMillis() + shortMillis());
		}

	}

}
