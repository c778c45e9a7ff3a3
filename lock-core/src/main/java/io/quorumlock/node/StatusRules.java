package io.quorumlock.node;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * The part of the {@link NodeRules} that concerns the node as a whole: how long its
 * quarantine lasts, and when it gets its {@link ProtocolFlag}. The rest of a heartbeat is
 * left to the {@link MembershipRules}.
 * <p>
 * The longest lease time falls when no instance can still hold such a lease. Each
 * instance tells its restart guard with every renewal. The node records until when the
 * longest of these times is needed, and which time is the next longest.
 * <p>
 * Some methods are overridable so that tests can break one rule at a time.
 */
public class StatusRules {

	/**
	 * How long a node stays unflagged after an instance without the roll call used it.
	 */
	public static final long UNFLAGGED_MILLIS = TimeUnit.DAYS.toMillis(1);

	/**
	 * A lease time is held for this fraction longer than necessary, so that not every
	 * status query has to write.
	 */
	private static final int GUARD_SLACK = 30;

	/**
	 * The time for setting the flag is only moved by more than this fraction of the wait.
	 */
	private static final int FLAG_SLACK = 1440;

	private static final MembershipRules MEMBERSHIP_RULES = new MembershipRules();

	/**
	 * Returns the metadata with which an incarnation begins.
	 * @param former the metadata of the former incarnation, if it has any
	 * @param hadIncarnation whether a former incarnation is stored
	 * @param takesPart whether the connection that begins the incarnation takes part in
	 * the roll call
	 */
	public final NodeMetadata firstMetadata(@Nullable NodeMetadata former, boolean hadIncarnation, boolean takesPart,
			long nowMillis) {
		if (!takesPart || (hadIncarnation && former == null)) {
			return new NodeMetadata(0, 0, nowMillis + unflaggedMillis());
		}
		return new NodeMetadata(0, 0, (former != null) ? former.flaggableFrom() : 0);
	}

	/** Returns the rules for the membership view. */
	public MembershipRules membershipRules() {
		return MEMBERSHIP_RULES;
	}

	final NodeDecision queryStatus(Operation.QueryStatus query, NodeState node) {
		Told told = tell(query, node);
		return decision(status(told.incarnation(), query.guardMillis(), node), told.incarnation(), told.metadata(),
				node);
	}

	/**
	 * Runs a heartbeat, and flags the node if it may be flagged. The heartbeat counts the
	 * flag as it was read, because a session may be opened while a database stores the
	 * flag.
	 */
	final NodeDecision heartbeat(Operation.Heartbeat heartbeat, NodeState node) {
		Told told = tell(heartbeat.status(), node);
		Incarnation incarnation = told.incarnation();
		long guardMillis = heartbeat.status().guardMillis();
		ProtocolFlag protocolFlag = incarnation.protocolFlag();
		boolean hasStrangers = node.hasSessionsOutsideRollCall();
		boolean hasOthers = hasStrangers || (!protocolFlag.isPresent() && node.hasLegacyEntries());
		NodeMetadata metadata = postponeFlag((told.metadata() != null) ? told.metadata() : metadataOf(node), heartbeat,
				hasOthers, node);
		// The flag comes one entry's life early, so that version 0.4, which reads the
		// same metadata, cannot flag the node first while the entry lasts. Half of the
		// wait always remains, or an older instance would break one flag after the other
		long untilFlag = metadata.flaggableFrom() - node.nowMillis();
		boolean isDue = untilFlag <= Math.min(MembershipRules.heldMillis(guardMillis), unflaggedMillis() / 2);
		boolean isComplete = isComplete(protocolFlag, hasStrangers);
		boolean votesForInstance = quarantineEnd(incarnation, guardMillis) <= node.nowMicros();
		MembershipRules.Outcome outcome = membershipRules().heartbeat(heartbeat, incarnation, isComplete,
				votesForInstance, node);
		Incarnation next = incarnation;
		if (outcome.endsEarly()) {
			next = withEarlyEnd(incarnation, node);
		}
		else if (!protocolFlag.isPresent() && mayFlag(protocolFlag, isDue, hasOthers)) {
			next = incarnation.with(protocolFlag.hasEndedEarly() ? ProtocolFlag.ENDED_EARLY : ProtocolFlag.SET);
		}
		MembershipViewRecord record = outcome.change().record();
		Answer answer = new Answer.RollCallStatus(status(next, guardMillis, node), outcome.offer(), record.view(),
				record.takers(), outcome.enteredAt(), Math.max(0, node.nowMillis() - record.calledAt()),
				new Answer.FlagProgress(isComplete, isDue ? 0 : untilFlag));
		List<NodeDecision.Message> messages = new ArrayList<>(outcome.messages());
		if (next.protocolFlag() != protocolFlag) {
			messages.add(new NodeDecision.Message(Incarnation.CHANNEL, Incarnation.BORN));
		}
		return new NodeDecision(answer, null, null, next, metadata.equals(node.metadata()) ? null : metadata,
				outcome.change(), List.copyOf(messages));
	}

	/**
	 * Keeps the node unflagged for a day after a released version has used it. The flag
	 * of version 0.4 counts as such a use, at the time when this version first found it.
	 */
	private NodeMetadata postponeFlag(NodeMetadata metadata, Operation.Heartbeat heartbeat, boolean hasOthers,
			NodeState node) {
		long now = node.nowMillis();
		long until = now + (hasOthers ? unflaggedMillis() : Math.min(heartbeat.unflaggedMillis(), unflaggedMillis()));
		MembershipViewRecord record = node.view();
		if (record != null && node.incarnation().protocolFlag().isLegacy()) {
			until = Math.max(until, record.calledAt() + unflaggedMillis());
		}
		return (until > Math.max(now, metadata.flaggableFrom()) + unflaggedMillis() / FLAG_SLACK)
				? metadata.withFlaggableFrom(until) : metadata;
	}

	private Told tell(Operation.QueryStatus query, NodeState node) {
		long millis = node.votes() ? query.guardMillis() : Math.max(query.guardMillis(), query.heardMillis());
		Incarnation incarnation = node.incarnation().told(millis, node.nowMicros());
		long longest = incarnation.longestLeaseMillis();
		if (longest == 0) {
			return new Told(incarnation, null);
		}
		NodeMetadata metadata = metadataOf(node);
		long now = node.nowMillis();
		if (query.guardMillis() >= longest) {
			return new Told(incarnation,
					(metadata.guardHeldUntil() < now + longest) ? hold(longest, metadata, now) : metadata);
		}
		long next = Math.max(metadata.nextGuardMillis(), query.guardMillis());
		if (next > 0 && mayFall(incarnation, metadata, next, node)) {
			return new Told(incarnation.withLongestLease(next), hold(next, metadata, now));
		}
		return new Told(incarnation, metadata.withGuard(metadata.guardHeldUntil(), next));
	}

	private static NodeMetadata hold(long guardMillis, NodeMetadata metadata, long now) {
		return metadata.withGuard(now + heldMillis(guardMillis), 0);
	}

	/**
	 * Returns for how long the metadata holds a lease time that the node has just been
	 * told.
	 */
	public static long heldMillis(long guardMillis) {
		return guardMillis + guardMillis / GUARD_SLACK;
	}

	/**
	 * Returns whether the longest lease time may fall. The leases of a former incarnation
	 * must have ended too, and the clock must have passed the token floor, which the next
	 * incarnation would otherwise set lower. Older versions write no metadata, but their
	 * sessions show what they need.
	 */
	protected boolean mayFall(Incarnation incarnation, NodeMetadata metadata, long nextMillis, NodeState node) {
		long formerEnd = incarnation.startedAt() + TimeUnit.MILLISECONDS.toMicros(incarnation.longestLeaseMillis());
		return metadata.guardHeldUntil() <= node.nowMillis()
				&& Math.max(formerEnd, incarnation.votesFrom()) <= node.nowMicros()
				&& !node.hasSessionBeyond(node.nowMillis() + nextMillis);
	}

	/**
	 * Returns the metadata, or what must be assumed if an older version has used the
	 * node.
	 */
	private NodeMetadata metadataOf(NodeState node) {
		NodeMetadata metadata = node.metadata();
		long now = node.nowMillis();
		return (metadata != null) ? metadata
				: new NodeMetadata(now + node.incarnation().longestLeaseMillis(), 0, now + unflaggedMillis());
	}

	private static NodeDecision decision(Answer answer, Incarnation next, @Nullable NodeMetadata metadata,
			NodeState node) {
		return NodeDecision.of(answer, next, (metadata != null && !metadata.equals(node.metadata())) ? metadata : null);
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

	protected long unflaggedMillis() {
		return UNFLAGGED_MILLIS;
	}

	protected boolean mayFlag(ProtocolFlag protocolFlag, boolean isDue, boolean hasOthers) {
		return isDue && !hasOthers;
	}

	protected boolean isComplete(ProtocolFlag protocolFlag, boolean hasStrangers) {
		return protocolFlag.isPresent() && !hasStrangers;
	}

	/**
	 * Ends the quarantine. The token floor stays where the quarantine would have ended.
	 */
	protected Incarnation withEarlyEnd(Incarnation incarnation, NodeState node) {
		return incarnation.with(ProtocolFlag.ENDED_EARLY);
	}

	/**
	 * The node after it was told a restart guard.
	 *
	 * @param metadata the metadata, or {@code null} if the node knows no lease time
	 */
	private record Told(Incarnation incarnation, @Nullable NodeMetadata metadata) {
	}

}
