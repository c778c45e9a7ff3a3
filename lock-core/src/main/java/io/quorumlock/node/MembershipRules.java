package io.quorumlock.node;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

import io.quorumlock.node.Answer.Offer;
import io.quorumlock.node.MembershipViewRecord.State;
import io.quorumlock.node.Operation.Intent;
import org.jspecify.annotations.Nullable;

/**
 * A node's part in the roll call: it hands out membership views while it votes, and
 * counts the reports while it is quarantined. The package
 * {@code io.quorumlock.quorum.rollcall} has the design note. Redis runs the same rules as
 * {@code membership-rules.lua}.
 * <p>
 * An ordinary heartbeat looks only at the {@link MembershipViewRecord} and at its own
 * {@link MembershipEntry}. The entries are counted when a view begins, and when one of
 * them may have expired.
 * <p>
 * Some methods are overridable so that the simulation can shorten the times, and break
 * one rule at a time.
 */
public class MembershipRules {

	/** How long a newcomer counts a vote, and therefore how long a roll call takes. */
	public static final Duration SHORT_TIME = Duration.ofSeconds(2);

	/** How long a view stays good, unless the restart guard is shorter. */
	public static final Duration VIEW_TIME = Duration.ofSeconds(30);

	/**
	 * The channel on which a node announces that its view has changed. A message has the
	 * name of the view, followed by {@link #CURRENT} or {@link #OUTDATED}. In the name of
	 * the channel, "roll" stands for the view.
	 */
	public static final String CHANNEL = "rolls";

	/** The last field of the announcement of a new view. */
	public static final String CURRENT = "current";

	/** The last field of the announcement that a view should be given up. */
	public static final String OUTDATED = "outdated";

	/**
	 * Entries and views are held for this fraction longer than necessary, so that a
	 * database can prolong them just before it reads them.
	 */
	private static final int SLACK = 300;

	/** Returns for how long the node holds something that has to last for a time. */
	public static long heldMillis(long millis) {
		return millis + millis / SLACK;
	}

	/** Returns how long a view stays good for an instance with a restart guard. */
	public static long viewMillis(long guardMillis) {
		return Math.min(guardMillis, VIEW_TIME.toMillis());
	}

	/**
	 * Creates the entry of a heartbeat, unless it has one. A store must apply this
	 * decision, and make it visible to all other instances, before it reads the state on
	 * which the heartbeat itself is decided.
	 * @return the decision, or {@code null} if the instance has an entry
	 */
	public final @Nullable NodeDecision enter(Operation.Heartbeat heartbeat, NodeState node) {
		long incarnation = node.incarnation().startedAt();
		MembershipViewRecord stored = node.view();
		MembershipViewRecord record = (stored != null && stored.incarnation() == incarnation) ? stored
				: MembershipViewRecord.first(incarnation, node.nowMillis());
		MembershipEntry entry = node.entry(heartbeat.id());
		if (record.equals(stored) && entry != null && entry.incarnation() == incarnation
				&& entry.expiresAt() > node.nowMillis()) {
			return null;
		}
		MembershipViewRecord next = joined(record);
		MembershipEntry created = new MembershipEntry(incarnation, node.nowMicros(), 0,
				node.nowMillis() + heldMillis(heartbeat.status().guardMillis()));
		return new NodeDecision(new Answer.Ok(), null, null, null, null, new MembershipChange(next, created),
				announcements(record, next));
	}

	/**
	 * Decides a heartbeat of an instance that has {@linkplain #enter entered}.
	 * @param incarnation the incarnation after the heartbeat has told its restart guard
	 * @param isComplete whether only instances of this roll call can be using the node
	 * @param votesForInstance whether the quarantine is over for the restart guard of the
	 * heartbeat, which may be longer than the one for which the node has waited
	 */
	final Outcome heartbeat(Operation.Heartbeat heartbeat, Incarnation incarnation, boolean isComplete,
			boolean votesForInstance, NodeState node) {
		Turn turn = new Turn(heartbeat, node);
		MembershipViewRecord before = turn.record;
		long enteredAt = turn.entry.enteredAt();
		boolean votes = incarnation.votes(node.nowMicros());
		if (!votes && heartbeat.report().view().name() != 0 && counts(heartbeat.report(), turn.entry)) {
			turn.report(heartbeat.report().view());
		}
		if (givesUp(heartbeat, turn.record, turn.entry)) {
			turn.record = turn.record.with(State.GIVEN_UP);
		}
		boolean endsEarly = !votes && isComplete && isBack(turn.record)
				&& node.nowMillis() - turn.record.calledAt() >= earliestEarlyEndMillis();
		if (endsEarly) {
			turn.record = adopted(turn.record);
		}
		Offer offer = Offer.NONE;
		if (heartbeat.intent() != Intent.STAYS) {
			turn.record = turn.record.outdated();
		}
		else if (handsOut(votesForInstance || endsEarly)) {
			turn.keepUpToDate(incarnation.protocolFlag());
			offer = turn.offer(isComplete);
		}
		return new Outcome(new MembershipChange(turn.record, turn.remainingEntry(votes || endsEarly)), enteredAt, offer,
				endsEarly, announcements(before, turn.record));
	}

	private static List<NodeDecision.Message> announcements(MembershipViewRecord before, MembershipViewRecord after) {
		boolean isCurrent = after.state() == State.CURRENT;
		boolean isNews = isCurrent ? !after.view().equals(before.view()) : before.state() == State.CURRENT;
		return isNews ? List
			.of(new NodeDecision.Message(CHANNEL, LineCodec.join(after.view().name(), isCurrent ? CURRENT : OUTDATED)))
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
	protected long earliestEarlyEndMillis() {
		return shortMillis();
	}

	/** Returns the record after an entry has been created. */
	protected MembershipViewRecord joined(MembershipViewRecord record) {
		return record.outdated();
	}

	/** In a quarantine, the entries of instances with a good view may be missing. */
	protected boolean handsOut(boolean votes) {
		return votes;
	}

	/**
	 * Returns whether a report was made for this entry. It is then meant for this
	 * incarnation, and cannot be counted twice.
	 */
	protected boolean counts(Operation.Report report, MembershipEntry entry) {
		return report.enteredAt() == entry.enteredAt();
	}

	protected boolean isReportOf(MembershipView counted, MembershipView reported) {
		return counted.equals(reported);
	}

	/** Returns whether all members of a view have reported it. */
	protected boolean isBack(MembershipViewRecord record) {
		return record.takers() > 0 && record.takers() >= record.view().members();
	}

	/**
	 * Returns the record after an early end. The reported view stays, as outdated and
	 * taken by all, because its members would report it again after the next loss.
	 */
	protected MembershipViewRecord adopted(MembershipViewRecord reported) {
		return reported;
	}

	/** Returns whether a heartbeat gives up the view, by naming it or by leaving. */
	protected boolean givesUp(Operation.Heartbeat heartbeat, MembershipViewRecord record, MembershipEntry entry) {
		long name = record.view().name();
		return heartbeat.givenUp() == name || (heartbeat.intent() != Intent.STAYS && entry.view() == name);
	}

	/** Returns whether an instance is asked to give up an outdated view. */
	protected boolean mayGiveUp(MembershipViewRecord record, MembershipEntry entry) {
		return entry.view() != 0 && entry.view() == record.view().name();
	}

	/** Returns whether an outdated view can no longer end a quarantine. */
	protected boolean isVoid(MembershipViewRecord record, long nowMillis) {
		return record.state() == State.GIVEN_UP || record.takers() < record.view().members()
				|| record.goodUntil() <= nowMillis;
	}

	/**
	 * Returns whether a view may end a quarantine. Nobody could give up the view of a
	 * lone instance that was killed, so its successor would have to wait.
	 */
	protected boolean isGood(MembershipView view, boolean isComplete) {
		return isComplete && view.members() > 1;
	}

	/** Returns until when a view may be good, after it was handed out as good. */
	protected long goodUntil(MembershipViewRecord record, long viewMillis, NodeState node) {
		return prolonged(record.goodUntil(), viewMillis, node);
	}

	/**
	 * Returns whether an instance of version 0.4 may have a good list without the
	 * instances of this version. Their entries keep it from getting another good list.
	 */
	protected boolean awaitsLists(ProtocolFlag protocolFlag, MemberCount present, NodeState node) {
		return protocolFlag.isLegacy() && node.hasLegacyEntries()
				&& node.nowMillis() - present.presentSince() / 1000 < listMillis();
	}

	/** Returns how long a list of version 0.4 stays good at most. */
	protected long listMillis() {
		return VIEW_TIME.toMillis();
	}

	/**
	 * What a heartbeat has done to the view.
	 *
	 * @param enteredAt see {@link MembershipEntry#enteredAt()}
	 * @param endsEarly whether the quarantine ends
	 */
	record Outcome(MembershipChange change, long enteredAt, Offer offer, boolean endsEarly,
			List<NodeDecision.Message> messages) {
	}

	/** The record and the entry while one heartbeat changes them. */
	private final class Turn {

		private final Operation.Heartbeat heartbeat;

		private final NodeState node;

		private MembershipViewRecord record;

		private MembershipEntry entry;

		Turn(Operation.Heartbeat heartbeat, NodeState node) {
			this.heartbeat = heartbeat;
			this.node = node;
			this.record = Objects.requireNonNull(node.view());
			this.entry = Objects.requireNonNull(node.entry(heartbeat.id()));
		}

		/** Counts a report. Of several views, only the newest can still be complete. */
		void report(MembershipView reported) {
			if (reported.name() > this.record.view().name() && !isBack(this.record)) {
				this.record = this.record.replacedBy(reported, State.OUTDATED, 0);
			}
			if (isReportOf(this.record.view(), reported) && this.entry.view() != this.record.view().name()) {
				take(true);
			}
		}

		/** Notices expired entries, and replaces a view that is void. */
		void keepUpToDate(ProtocolFlag protocolFlag) {
			MemberCount present = null;
			if (this.record.state() == State.CURRENT && this.record.recountAt() <= this.node.nowMillis()) {
				present = this.node.attendance();
				this.record = (present.entries() == this.record.view().members())
						? this.record.countedUntil(present.firstExpiry()) : this.record.outdated();
			}
			if (this.record.state() != State.CURRENT && isVoid(this.record, this.node.nowMillis())) {
				present = (present != null) ? present : this.node.attendance();
				if (!awaitsLists(protocolFlag, present, this.node)) {
					long name = Math.max(this.node.nowMicros(), this.record.view().name() + 1);
					this.record = this.record.replacedBy(new MembershipView(name, present.entries()), State.CURRENT,
							present.firstExpiry());
				}
			}
		}

		Offer offer(boolean isComplete) {
			if (this.record.state() != State.CURRENT) {
				return mayGiveUp(this.record, this.entry) ? Offer.GIVE_UP : Offer.WAIT;
			}
			boolean isGood = isGood(this.record.view(), isComplete);
			take(isGood);
			return isGood ? Offer.GOOD_VIEW : Offer.VIEW;
		}

		private void take(boolean isGood) {
			int takers = this.record.takers() + ((this.entry.view() != this.record.view().name()) ? 1 : 0);
			long viewMillis = viewMillis(this.heartbeat.status().guardMillis());
			this.record = this.record.takenBy(takers,
					isGood ? goodUntil(this.record, viewMillis, this.node) : this.record.goodUntil());
			this.entry = this.entry.on(this.record.view());
		}

		/**
		 * Returns the entry after the heartbeat. An instance that leaves a quarantined
		 * node without having reported keeps it for a moment, in order to report.
		 */
		@Nullable MembershipEntry remainingEntry(boolean votes) {
			if (this.heartbeat.intent() != Intent.LEAVES) {
				return this.entry
					.until(prolonged(this.entry.expiresAt(), this.heartbeat.status().guardMillis(), this.node));
			}
			return (votes || this.entry.view() != 0) ? null : this.entry.until(this.node.nowMillis() + shortMillis());
		}

	}

}
