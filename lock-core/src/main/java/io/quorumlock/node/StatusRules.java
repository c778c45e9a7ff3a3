package io.quorumlock.node;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * The part of the {@link NodeRules} that concerns the node as a whole: how long its
 * quarantine lasts, and when it gets its {@link Seal}. The rest of a beat is left to the
 * {@link RollRules}.
 * <p>
 * The longest lease time falls when no instance can still hold such a lease. Each
 * instance tells its restart guard with every renewal. The node notes until when the
 * longest of these times is needed, and which time is the next longest.
 * <p>
 * Some methods are overridable so that tests can break one rule at a time.
 */
public class StatusRules {

	/** How long a node stays unsealed after an instance without the roll call used it. */
	public static final long UNSEALED_MILLIS = TimeUnit.DAYS.toMillis(1);

	/**
	 * A lease time is held for this fraction longer than necessary, so that not every
	 * status query has to write.
	 */
	private static final int GUARD_SLACK = 30;

	/** The time for sealing is only moved by more than this fraction of the wait. */
	private static final int SEAL_SLACK = 1440;

	private static final RollRules ROLL_RULES = new RollRules();

	/**
	 * Returns the notes with which an incarnation begins.
	 * @param former the notes of the former incarnation, if it has any
	 * @param hadIncarnation whether a former incarnation is stored
	 * @param takesPart whether the connection that begins the incarnation takes part in
	 * the roll call
	 */
	public final NodeNotes firstNotes(@Nullable NodeNotes former, boolean hadIncarnation, boolean takesPart,
			long nowMillis) {
		if (!takesPart || (hadIncarnation && former == null)) {
			return new NodeNotes(0, 0, nowMillis + unsealedMillis());
		}
		return new NodeNotes(0, 0, (former != null) ? former.sealableFrom() : 0);
	}

	/** Returns the rules for the roll. */
	public RollRules rollRules() {
		return ROLL_RULES;
	}

	final Decision queryStatus(Operation.QueryStatus query, NodeState node) {
		Told told = tell(query, node);
		return decision(status(told.incarnation(), query.guardMillis(), node), told.incarnation(), told.notes(), node);
	}

	/**
	 * Runs a beat, and seals the node if it may be sealed. The beat counts the seal as it
	 * was read, because a session may be opened while a database stores the seal.
	 */
	final Decision beat(Operation.Beat beat, NodeState node) {
		Told told = tell(beat.status(), node);
		Incarnation incarnation = told.incarnation();
		long guardMillis = beat.status().guardMillis();
		Seal seal = incarnation.seal();
		boolean hasStrangers = node.hasSessionsOffTheRoll();
		boolean hasOthers = hasStrangers || (!seal.isPresent() && node.hasFormerEntries());
		NodeNotes notes = postponeSeal((told.notes() != null) ? told.notes() : notesOf(node), beat, hasOthers, node);
		// The seal comes one entry's life early, so that version 0.4, which reads the
		// same notes, cannot seal the node first while the entry lasts. Half of the wait
		// always remains, or an older instance would break one seal after the other
		long untilSeal = notes.sealableFrom() - node.nowMillis();
		boolean isDue = untilSeal <= Math.min(RollRules.heldMillis(guardMillis), unsealedMillis() / 2);
		boolean isComplete = isComplete(seal, hasStrangers);
		boolean votesForInstance = quarantineEnd(incarnation, guardMillis) <= node.nowMicros();
		RollRules.Outcome outcome = rollRules().beat(beat, incarnation, isComplete, votesForInstance, node);
		Incarnation next = incarnation;
		if (outcome.lifts()) {
			next = lifted(incarnation, node);
		}
		else if (!seal.isPresent() && maySeal(seal, isDue, hasOthers)) {
			next = incarnation.with(seal.isLifted() ? Seal.LIFTED : Seal.SEALED);
		}
		RollRecord record = outcome.change().record();
		Answer answer = new Answer.Called(status(next, guardMillis, node), outcome.offer(), record.roll(),
				record.takers(), outcome.enteredAt(), Math.max(0, node.nowMillis() - record.calledAt()),
				new Answer.Sealing(isComplete, isDue ? 0 : untilSeal));
		List<Decision.Message> messages = new ArrayList<>(outcome.messages());
		if (next.seal() != seal) {
			messages.add(new Decision.Message(Incarnation.CHANNEL, Incarnation.BORN));
		}
		return new Decision(answer, null, null, next, notes.equals(node.notes()) ? null : notes, outcome.change(),
				List.copyOf(messages));
	}

	/**
	 * Keeps the node unsealed for a day after a released version has used it. The seal of
	 * version 0.4 counts as such a use, at the time when this version first found it.
	 */
	private NodeNotes postponeSeal(NodeNotes notes, Operation.Beat beat, boolean hasOthers, NodeState node) {
		long now = node.nowMillis();
		long until = now + (hasOthers ? unsealedMillis() : Math.min(beat.unsealedMillis(), unsealedMillis()));
		RollRecord record = node.roll();
		if (record != null && node.incarnation().seal().isFormer()) {
			until = Math.max(until, record.calledAt() + unsealedMillis());
		}
		return (until > Math.max(now, notes.sealableFrom()) + unsealedMillis() / SEAL_SLACK)
				? notes.withSealableFrom(until) : notes;
	}

	private Told tell(Operation.QueryStatus query, NodeState node) {
		long millis = node.votes() ? query.guardMillis() : Math.max(query.guardMillis(), query.heardMillis());
		Incarnation incarnation = node.incarnation().told(millis, node.nowMicros());
		long longest = incarnation.longestLeaseMillis();
		if (longest == 0) {
			return new Told(incarnation, null);
		}
		NodeNotes notes = notesOf(node);
		long now = node.nowMillis();
		if (query.guardMillis() >= longest) {
			return new Told(incarnation, (notes.guardHeldUntil() < now + longest) ? hold(longest, notes, now) : notes);
		}
		long next = Math.max(notes.nextGuardMillis(), query.guardMillis());
		if (next > 0 && mayFall(incarnation, notes, next, node)) {
			return new Told(incarnation.withLongestLease(next), hold(next, notes, now));
		}
		return new Told(incarnation, notes.withGuard(notes.guardHeldUntil(), next));
	}

	private static NodeNotes hold(long guardMillis, NodeNotes notes, long now) {
		return notes.withGuard(now + heldMillis(guardMillis), 0);
	}

	/**
	 * Returns for how long the notes hold a lease time that the node has just been told.
	 */
	public static long heldMillis(long guardMillis) {
		return guardMillis + guardMillis / GUARD_SLACK;
	}

	/**
	 * Returns whether the longest lease time may fall. The leases of a former incarnation
	 * must have ended too, and the clock must have passed the token floor, which the next
	 * incarnation would otherwise set lower. Older versions write no notes, but their
	 * sessions show what they need.
	 */
	protected boolean mayFall(Incarnation incarnation, NodeNotes notes, long nextMillis, NodeState node) {
		long formerEnd = incarnation.startedAt() + TimeUnit.MILLISECONDS.toMicros(incarnation.longestLeaseMillis());
		return notes.guardHeldUntil() <= node.nowMillis()
				&& Math.max(formerEnd, incarnation.votesFrom()) <= node.nowMicros()
				&& !node.hasSessionBeyond(node.nowMillis() + nextMillis);
	}

	/**
	 * Returns the notes, or what must be assumed if an older version has used the node.
	 */
	private NodeNotes notesOf(NodeState node) {
		NodeNotes notes = node.notes();
		long now = node.nowMillis();
		return (notes != null) ? notes
				: new NodeNotes(now + node.incarnation().longestLeaseMillis(), 0, now + unsealedMillis());
	}

	private static Decision decision(Answer answer, Incarnation next, @Nullable NodeNotes notes, NodeState node) {
		return Decision.of(answer, next, (notes != null && !notes.equals(node.notes())) ? notes : null);
	}

	private Answer.VotingStatus status(Incarnation incarnation, long guardMillis, NodeState node) {
		long now = node.nowMicros();
		long remaining = Math.max(0, (quarantineEnd(incarnation, guardMillis) - now + 999) / 1000);
		return new Answer.VotingStatus(incarnation.startedAt(), now, remaining, incarnation.longestLeaseMillis(),
				incarnation.cause());
	}

	protected long quarantineEnd(Incarnation incarnation, long guardMillis) {
		return incarnation.quarantineEndFor(guardMillis);
	}

	protected long unsealedMillis() {
		return UNSEALED_MILLIS;
	}

	protected boolean maySeal(Seal seal, boolean isDue, boolean hasOthers) {
		return isDue && !hasOthers;
	}

	protected boolean isComplete(Seal seal, boolean hasStrangers) {
		return seal.isPresent() && !hasStrangers;
	}

	/**
	 * Ends the quarantine. The token floor stays where the quarantine would have ended.
	 */
	protected Incarnation lifted(Incarnation incarnation, NodeState node) {
		return incarnation.with(Seal.LIFTED);
	}

	/**
	 * The node after it was told a restart guard.
	 *
	 * @param notes the notes, or {@code null} if the node knows no lease time
	 */
	private record Told(Incarnation incarnation, @Nullable NodeNotes notes) {
	}

}
