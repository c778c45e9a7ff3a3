package io.quorumlock.node;

import java.util.List;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * The part of the {@link NodeRules} that concerns the node as a whole: how long its
 * quarantine lasts, and its share in the roll call. The decisions of the roll call are
 * made by the instances. A node only keeps their entries, the {@link Seal} and the lift.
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

	/**
	 * Returns the entry that a beat leaves. A store must write it, and make it visible to
	 * all other instances, before it reads the state on which the beat is decided.
	 * @param stored the entry with the same id, which may have expired
	 */
	public final RollEntry entry(Operation.Beat beat, @Nullable RollEntry stored, NodeState node) {
		RollEntry present = (stored != null && counts(stored, node)) ? stored : null;
		if (present != null && present.number() >= beat.number()) {
			// A later beat has overtaken this one
			return present;
		}
		return new RollEntry(beat.id(), node.incarnation().startedAt(),
				(present != null) ? present.stamp() : newStamp(node), beat.number(),
				node.nowMillis() + beat.lifeMillis(), beat.text());
	}

	final Decision queryStatus(Operation.QueryStatus query, NodeState node) {
		Told told = tell(query, node);
		return decision(status(told.incarnation(), query.guardMillis(), node), told.incarnation(), told.notes(), node);
	}

	/**
	 * Reports the entries, and seals the node if it may be sealed. The answer shows the
	 * seal as it was read, because a session may be opened while a database stores it.
	 */
	final Decision beat(Operation.Beat beat, NodeState node) {
		Told told = tell(beat.status(), node);
		long now = node.nowMillis();
		boolean hasStrangers = node.hasSessionsOffTheRoll();
		long wait = hasStrangers ? unsealedMillis() : Math.min(beat.unsealedMillis(), unsealedMillis());
		NodeNotes notes = (told.notes() != null) ? told.notes() : notesOf(node);
		if (now + wait > Math.max(now, notes.sealableFrom()) + unsealedMillis() / SEAL_SLACK) {
			notes = notes.withSealableFrom(now + wait);
		}
		Incarnation incarnation = told.incarnation();
		boolean isSealed = incarnation.seal() != Seal.NONE;
		List<RollEntry> entries = node.entries().stream().filter((entry) -> counts(entry, node)).toList();
		Answer answer = new Answer.Roll(status(incarnation, beat.status().guardMillis(), node),
				isComplete(isSealed, hasStrangers), Math.max(0, notes.sealableFrom() - now), entries);
		boolean seals = !isSealed && maySeal(notes.sealableFrom() <= now, hasStrangers);
		return decision(answer, seals ? incarnation.with(Seal.SEALED) : incarnation, notes, node);
	}

	final Decision lift(Operation.Lift lift, NodeState node) {
		Incarnation incarnation = node.incarnation();
		long longest = incarnation.longestLeaseMillis();
		boolean isAwaited = quarantineEnd(incarnation, longest) > node.nowMicros();
		boolean lifts = incarnation.seal() == Seal.SEALED && isAwaited && isMeant(lift, incarnation);
		Incarnation next = lifts ? lifted(incarnation, node) : incarnation;
		return Decision.of(status(next, longest, node), next, null);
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

	private static boolean counts(RollEntry entry, NodeState node) {
		return entry.incarnation() == node.incarnation().startedAt() && entry.expiresAt() > node.nowMillis();
	}

	protected long quarantineEnd(Incarnation incarnation, long guardMillis) {
		return incarnation.quarantineEndFor(guardMillis);
	}

	protected long unsealedMillis() {
		return UNSEALED_MILLIS;
	}

	protected long newStamp(NodeState node) {
		return node.nowMicros();
	}

	protected boolean maySeal(boolean isDue, boolean hasStrangers) {
		return isDue && !hasStrangers;
	}

	protected boolean isComplete(boolean isSealed, boolean hasStrangers) {
		return isSealed && !hasStrangers;
	}

	protected boolean isMeant(Operation.Lift lift, Incarnation incarnation) {
		return lift.incarnation() == incarnation.startedAt();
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
