package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.FencingToken;
import io.quorumlock.NodeVote;
import io.quorumlock.NodeVote.Vote;
import io.quorumlock.node.Answer;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;

/**
 * Counts the votes of the nodes in one voting round, and decides whether a majority has
 * granted the lock. An {@link Attempt} asks all nodes at the same time, {@linkplain #add
 * adds} each answer as it arrives, and acts on the {@link #verdict()}.
 * <p>
 * A lock needs the grants of a <em>quorum</em>. That is {@code nodes / 2 + 1}
 * ({@code QuorumSettings.majority}), unless {@code lock.quorum} asks for more. Any two
 * quorums share a node, and a node grants a lock to only one caller at a time, so two
 * callers cannot both win.
 * <p>
 * A node that is slow or down delays nobody as long as a quorum of the others grants the
 * lock. If too few nodes vote without the slow ones, the call waits for these until its
 * wait time is over, or for the store timeout if it has no wait time. If too few nodes
 * can vote, the attempt releases its grants, and the call tries again while it has time
 * left.
 * <p>
 * Only the engine thread uses this class.
 */
final class MajorityVote {

	/**
	 * A node that reports a highest token above this limit is treated as faulty, because
	 * too few higher tokens would be left.
	 */
	private static final long MAX_CREDIBLE_TOKEN = FencingToken.MAX_VALUE - (1L << 32);

	private final VotingNodes nodes;

	private final long token;

	private final long askedIn;

	private final Vote[] votes;

	/**
	 * The holder that each node named in its answer. The entry stays if the node grants
	 * the lock later, because the other nodes pass the lock on a moment later and the
	 * holder must remain recognizable until then.
	 */
	private final Answer.@Nullable Taken[] taken;

	/**
	 * The explanation of each vote. It is written when the answer arrives, because the
	 * node may have left its quarantine by the time that the caller is refused.
	 */
	private final String[] details;

	/** The highest token that each node has named, or 0. */
	private final long[] highestTokens;

	/**
	 * The nodes whose answers have missed the node timeout but are still expected, as a
	 * bit set.
	 */
	private int overdue;

	private boolean tooFarAhead;

	/** Whether the latest answer says that a node has refused the connection. */
	private boolean isRefusal;

	MajorityVote(VotingNodes nodes, long token) {
		this.nodes = nodes;
		this.token = token;
		this.askedIn = nodes.intact().version();
		this.votes = new Vote[nodes.size()];
		Arrays.fill(this.votes, Vote.PENDING);
		this.taken = new Answer.Taken[nodes.size()];
		this.highestTokens = new long[nodes.size()];
		this.details = new String[nodes.size()];
		Arrays.fill(this.details, "");
	}

	/**
	 * Returns the verdict so far. The voting round is decided as soon as a quorum has
	 * granted the lock or can no longer grant it. Overdue answers are awaited only if the
	 * nodes that vote without them are no quorum.
	 */
	Verdict verdict() {
		int granted = count(Vote.GRANTED);
		int possible = granted + count(Vote.PENDING);
		if (granted >= this.nodes.quorum()) {
			return Verdict.WON;
		}
		if (possible >= this.nodes.quorum()) {
			return Verdict.OPEN;
		}
		int refused = refusalsWithinReach();
		int voting = possible + refused + count(Vote.TAKEN);
		if (voting < this.nodes.quorum()) {
			return (voting + Integer.bitCount(this.overdue) >= this.nodes.quorum()) ? Verdict.SLOW
					: Verdict.UNAVAILABLE;
		}
		return (refused > 0 && possible + refused >= this.nodes.quorum()) ? Verdict.REPEAT : Verdict.CONTENDED;
	}

	/** Counts the answers to a query. The answer of a pending node is {@code null}. */
	static MajorityVote ofQuery(VotingNodes nodes, List<@Nullable Answer> answers) {
		MajorityVote votes = new MajorityVote(nodes, 0);
		for (int node = 0; node < answers.size(); node++) {
			Answer answer = answers.get(node);
			if (answer != null) {
				votes.add(node, answer);
			}
		}
		return votes;
	}

	/** Records an answer. A later answer of the same node replaces the earlier answer. */
	void add(int node, Answer answer) {
		this.votes[node] = vote(answer);
		this.details[node] = describe(node, answer);
		this.overdue = (answer instanceof Answer.Overdue) ? this.overdue | 1 << node : this.overdue & ~(1 << node);
		this.tooFarAhead |= answer instanceof Answer.Ahead;
		this.isRefusal = answer instanceof Answer.NotSent notSent && notSent.isRefusal();
		if (answer instanceof Answer.Taken holder) {
			this.taken[node] = holder;
			see(node, holder.highestToken());
		}
		if (answer instanceof Answer.Stale stale) {
			see(node, stale.highestToken());
		}
	}

	/** Returns whether the request for a node's vote has not been sent. */
	boolean isUnasked(int node) {
		return this.votes[node] == Vote.NOT_ASKED;
	}

	/** Notes that a node which was skipped is being asked after all. */
	void expect(int node) {
		this.votes[node] = Vote.PENDING;
		this.details[node] = "";
	}

	private void see(int node, long named) {
		if (isCredible(named)) {
			this.highestTokens[node] = Math.max(this.highestTokens[node], named);
		}
	}

	/**
	 * Returns whether other callers are the reason why the lock is not held. Otherwise
	 * too few nodes voted, or their grants arrived too late.
	 */
	boolean isContended() {
		Verdict verdict = verdict();
		return verdict != Verdict.UNAVAILABLE && verdict != Verdict.SLOW && verdict != Verdict.WON;
	}

	/**
	 * Returns the nodes that will not vote in this voting round but may vote in a later
	 * one, as a bit set.
	 */
	int absent() {
		int nodes = 0;
		for (int node = 0; node < this.votes.length; node++) {
			Vote vote = this.votes[node];
			nodes |= (vote == Vote.NOT_ASKED || vote == Vote.UNREACHABLE || vote == Vote.QUARANTINED) ? 1 << node : 0;
		}
		return nodes & ~this.overdue;
	}

	/** Returns whether too few nodes have voted so far to grant or refuse the lock. */
	boolean isUndecided() {
		Verdict verdict = verdict();
		return verdict == Verdict.OPEN || verdict == Verdict.SLOW || verdict == Verdict.UNAVAILABLE;
	}

	/** Returns whether several attempts seem to share the votes, so that none may win. */
	boolean isSplit() {
		return holder() == null && (includes(Vote.GRANTED) || refusalsWithinReach() > 0);
	}

	/** Returns whether a node has passed the lock on to this attempt from its queue. */
	boolean isPassedOn() {
		return IntStream.range(0, this.votes.length).anyMatch((node) -> isGranted(node) && this.taken[node] != null);
	}

	/**
	 * Returns whether the token is high enough for the queues of at least half of the
	 * nodes on which the lock is taken. The other nodes may have granted it to waiters
	 * from further back, which is no reason to give up the place in line.
	 */
	boolean isInLine() {
		int queues = queues();
		return highestToken() < this.token || (queues > 0 && 2 * queues >= count(Vote.TAKEN));
	}

	/** Returns whether the nodes that may still pass the lock on complete a quorum. */
	boolean mayWinFromQueues() {
		return count(Vote.GRANTED) + queues() >= this.nodes.quorum();
	}

	/** Counts the nodes on which the lock is taken, and whose queues accept the token. */
	private int queues() {
		int count = 0;
		for (int node = 0; node < this.votes.length; node++) {
			count += (this.votes[node] == Vote.TAKEN && this.highestTokens[node] < this.token) ? 1 : 0;
		}
		return count;
	}

	/** Returns whether a majority of intact nodes has found the token high enough. */
	boolean isGrantedByIntactNodes() {
		return this.nodes.intact().suffice(grantors(), this.askedIn);
	}

	/** Returns what was known about the intact nodes when the voting round began. */
	long askedIn() {
		return this.askedIn;
	}

	/** Withdraws the grants of the nodes that have lost data, to explain a refusal. */
	void discountLostData() {
		for (int node = 0; node < this.votes.length; node++) {
			if (isGranted(node) && this.nodes.intact().hasLostData(node)) {
				this.votes[node] = Vote.UNABLE;
				this.details[node] = "it has lost data, so its vote needs the answers of the nodes that are in sync";
			}
		}
	}

	/**
	 * Returns whether a node has refused the token as too far ahead of its clock.
	 */
	boolean isTooFarAhead() {
		return this.tooFarAhead;
	}

	boolean isGranted(int node) {
		return this.votes[node] == Vote.GRANTED;
	}

	boolean isGrantedByAll() {
		return count(Vote.GRANTED) == this.votes.length;
	}

	boolean includes(Vote vote) {
		return count(vote) > 0;
	}

	/** Returns the nodes that have granted the lock, as a bit set. */
	int grantors() {
		int nodes = 0;
		for (int node = 0; node < this.votes.length; node++) {
			nodes |= isGranted(node) ? 1 << node : 0;
		}
		return nodes;
	}

	/**
	 * Returns the highest token within {@link #reach()} that a node has named. A new
	 * proposal must exceed it.
	 */
	long highestToken() {
		long reach = reach();
		long highest = 0;
		for (long named : this.highestTokens) {
			highest = (named <= reach) ? Math.max(highest, named) : highest;
		}
		return highest;
	}

	/**
	 * Counts the nodes that may grant the next proposal although they refused this one.
	 */
	private int refusalsWithinReach() {
		long reach = reach();
		int count = 0;
		for (int node = 0; node < this.votes.length; node++) {
			count += (this.votes[node] == Vote.REFUSED && this.highestTokens[node] <= reach) ? 1 : 0;
		}
		return count;
	}

	/**
	 * Returns how high a node's highest token may be for the next proposal to follow it.
	 * A node that is far ahead of what a quorum needs is left out, or it would raise the
	 * tokens on all nodes. A pending node is expected to accept this voting round's
	 * token.
	 */
	private long reach() {
		boolean isAnyFarAhead = false;
		for (long named : this.highestTokens) {
			isAnyFarAhead |= named - this.token > TokenClock.HORIZON_MICROS;
		}
		if (!isAnyFarAhead) {
			return Long.MAX_VALUE;
		}
		long[] needed = IntStream.range(0, this.votes.length)
			.filter(this::mayGrant)
			.mapToLong((node) -> Math.max(this.token, this.highestTokens[node]))
			.sorted()
			.toArray();
		int quorum = this.nodes.quorum();
		return (needed.length >= quorum) ? needed[quorum - 1] + TokenClock.HORIZON_MICROS : Long.MAX_VALUE;
	}

	private boolean mayGrant(int node) {
		Vote vote = this.votes[node];
		return vote == Vote.GRANTED || vote == Vote.PENDING || vote == Vote.REFUSED || vote == Vote.TAKEN;
	}

	static boolean isCredible(long highestToken) {
		return highestToken <= MAX_CREDIBLE_TOKEN;
	}

	/**
	 * Returns the highest token with which another caller holds the lock on any node, or
	 * 0 if no node has named a holder.
	 */
	long rival() {
		return taken().mapToLong(Answer.Taken::token).max().orElse(0);
	}

	/**
	 * Returns the holder that a quorum of nodes names, or {@code null}. Only such a
	 * holder has surely been granted the lock.
	 */
	@Nullable HolderOrWaiter holder() {
		Map<HolderOrWaiter, Integer> counts = new HashMap<>();
		for (Answer.Taken each : this.taken) {
			if (each != null) {
				HolderOrWaiter holder = new HolderOrWaiter(each.holder(), each.token());
				if (counts.merge(holder, 1, Integer::sum) >= this.nodes.quorum()) {
					return holder;
				}
			}
		}
		return null;
	}

	/**
	 * Returns the time until a quorum can grant the lock if nobody releases or renews it.
	 * The quorum consists of the free nodes and the nodes whose grants expire first.
	 */
	Duration untilFree() {
		int free = count(Vote.GRANTED) + refusalsWithinReach() + count(Vote.PENDING);
		return Duration.ofMillis(taken().mapToLong(Answer.Taken::remainingMillis)
			.sorted()
			.limit(Math.max(0, this.nodes.quorum() - free))
			.max()
			.orElse(0));
	}

	/** Returns the result for a caller that does not get the lock. */
	AcquireResult refusal(Duration elapsed) {
		if (isContended()) {
			return new AcquireResult.Contended(elapsed, untilFree(), holder());
		}
		return new AcquireResult.Unavailable(elapsed,
				IntStream.range(0, this.votes.length)
					.mapToObj((node) -> new NodeVote(this.nodes.name(node), this.votes[node], this.details[node]))
					.toList(),
				this.isRefusal);
	}

	private Stream<Answer.Taken> taken() {
		return Arrays.stream(this.taken).filter(Objects::nonNull);
	}

	private int count(Vote vote) {
		int count = 0;
		for (Vote each : this.votes) {
			count += (each == vote) ? 1 : 0;
		}
		return count;
	}

	private static Vote vote(Answer answer) {
		if (answer instanceof Answer.Granted) {
			return Vote.GRANTED;
		}
		if (answer instanceof Answer.Taken) {
			return Vote.TAKEN;
		}
		// These nodes may grant a request with a higher token or under a new session
		if (answer instanceof Answer.NoSession || answer instanceof Answer.Free
				|| (answer instanceof Answer.Stale stale && isCredible(stale.highestToken()))) {
			return Vote.REFUSED;
		}
		if (answer instanceof Answer.Quarantined) {
			return Vote.QUARANTINED;
		}
		if (answer instanceof Answer.Overdue late) {
			return late.sent() ? Vote.UNREACHABLE : Vote.NOT_ASKED;
		}
		return (answer instanceof Answer.NotSent) ? Vote.NOT_ASKED
				: (answer instanceof Answer.Unanswered) ? Vote.UNREACHABLE : Vote.UNABLE;
	}

	private String describe(int node, Answer answer) {
		if (answer instanceof Answer.Missing missing) {
			return missing.reason();
		}
		if (answer instanceof Answer.Ahead ahead) {
			return "this instance's clock says " + time(this.token)
					+ ", too far ahead of the store's clock, which says " + time(ahead.nodeMicros())
					+ "; synchronize the clocks with NTP, or raise lock.max-clock-skew on all instances";
		}
		if (answer instanceof Answer.Quarantined) {
			return this.nodes.describe(node);
		}
		if (answer instanceof Answer.Stale stale && !isCredible(stale.highestToken())) {
			return "its highest fencing token for this lock, " + stale.highestToken()
					+ ", leaves no room for higher tokens; check what else writes to the store";
		}
		return (answer instanceof Answer.Taken taken) ? "held by " + taken.holder() : "";
	}

	private static Instant time(long micros) {
		return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
	}

	/** Withdraws the grants whose sessions have ended since the node answered. */
	void discountEndedSessions(QuorumLease lease) {
		for (int node = 0; node < this.nodes.size(); node++) {
			if (isGranted(node) && lease.heldUnder(node) == null) {
				add(node, new Answer.NoSession());
			}
		}
	}

	/** Withdraws the grants of servers that other instances may not share. */
	void discountDisputedServers() {
		int grantors = grantors();
		for (int node = 0; node < this.nodes.size(); node++) {
			Answer objection = isGranted(node) ? this.nodes.servers().objection(node, grantors) : null;
			if (objection != null) {
				add(node, objection);
			}
		}
	}

	/** The result of a voting round. */
	enum Verdict {

		/** The voting round is not decided yet. */
		OPEN,
		/** A quorum has granted the lock. */
		WON,
		/** A quorum may grant a request with a higher token or a new session. */
		REPEAT,
		/** Enough nodes vote, but other callers hold the lock on too many of them. */
		CONTENDED,
		/** The outcome depends on nodes whose answers are overdue. */
		SLOW,
		/** Too few nodes vote. */
		UNAVAILABLE

	}

}
