package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.quorumlock.NodeVote.Vote;
import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeMessage;
import io.quorumlock.quorum.lease.LeaseGroup;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.session.Session;
import io.quorumlock.status.NodeOwnerReport.State;
import org.jspecify.annotations.Nullable;

/**
 * An attempt that waits in the queues of the nodes if the lock is taken. When the holder
 * releases the lock, each node grants it to the next lease in its queue and sends that
 * lease's instance a message.
 * <p>
 * A minority of grants only keeps the holder from getting every vote, or other waiters
 * from winning. The attempt therefore <em>steps aside</em> after a short pause: it
 * releases them, and another attempt waits with the same token, which is its place in
 * line. That attempt has a new lease number, so no late release or message can concern
 * it.
 */
final class QueuedAttempt extends Attempt {

	/** Added to a holder's remaining time, because nodes count whole milliseconds. */
	private static final long OVER_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	/**
	 * The backoff steps that a queued attempt skips. It is notified when the lock is
	 * free, so it asks again only in case the message was lost.
	 */
	private static final int HEAD_START = 3;

	/** The longest pause of an attempt that has grants which a holder lacks. */
	private static final long BESIDE_HOLDER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final QuorumRequest request;

	private final NodeMessageDispatcher messages;

	/** The voting round that put the attempt into the queues of the nodes. */
	private @Nullable MajorityVote inLineAfter;

	private long inLineSince;

	/** The voting round before the last pause, if it had a minority of grants. */
	private @Nullable MajorityVote withGrants;

	private int pauses;

	private boolean hasSteppedAside;

	/**
	 * Whether the attempt has waited in line, and has not had to raise its token since.
	 */
	private boolean hasPlace;

	/** Whether a node has reported that further leases wait behind this attempt. */
	private boolean othersWait;

	/**
	 * Whether the last voting round did not enter the queues because its token was too
	 * low.
	 */
	private boolean outrun;

	private long outrunAt;

	/**
	 * The highest token that the former voting round found, if it was too low, or else 0.
	 */
	private long formerHighestToken;

	/** How long the last voting round took whose token was too low. */
	private long roundTripMicros;

	QueuedAttempt(Acquisition acquisition, QuorumRequest request, QuorumLease lease, LeaseGroup group,
			NodeMessageDispatcher messages) {
		super(acquisition, lease, group);
		this.request = request;
		this.messages = messages;
		messages.expect(lease.number(), this);
	}

	/** Creates the attempt that takes this one's place in line. */
	QueuedAttempt replacedFor(QuorumLease next) {
		QueuedAttempt replacement = new QueuedAttempt(this.acquisition, this.request, next, this.group, this.messages);
		replacement.hasPlace = true;
		replacement.hasSteppedAside = true;

		return replacement;
	}

	@Override
	boolean enqueues() {
		return true;
	}

	/** A higher token would cost the place in line, or push later waiters out of it. */
	@Override
	void repeat() {
		if (this.votes.isPassedOn() && this.votes.mayWinFromQueues()) {
			// The messages of the other nodes are on their way
			waitInLine();
		}
		else if (!awaitsVotes()) {
			super.repeat();
		}
	}

	/** Returns whether pending votes may show that the token can stay as it is. */
	private boolean awaitsVotes() {
		return this.hasPlace && this.votes.includes(Vote.PENDING);
	}

	@Override
	void proposeAgain() {
		if (this.hasPlace) {
			// It is this attempt's turn, so it overtakes as few waiters as possible
			this.hasPlace = false;
			proposeAbove(this.votes.highestToken());
			return;
		}
		boolean isFirst = this.formerHighestToken == 0;
		long distance = distanceAfterVotingRound();
		if (!isFirst) {
			// The lock looked free before, but others were quicker
			this.acquisition.sawToken(this.votes.highestToken() + distance);
		}
		proposeToken();
	}

	@Override
	void contended() {
		if (this.votes.isInLine() || this.votingRoundsLeft <= 0) {
			this.outrun = false;
			this.formerHighestToken = 0;
			this.hasPlace |= this.votes.isInLine();
			waitInLine();
		}
		else if (!awaitsVotes()) {
			enterQueues();
		}
	}

	/** Proposes a higher token, because the last one was too low for the queues. */
	private void enterQueues() {
		boolean keepsPlace = this.hasPlace && areNodesOutOfStep();
		this.hasPlace = false;
		if (keepsPlace) {
			returnToHead(this.votes.highestToken());
		}
		else {

			this.acquisition.sawToken(this.votes.highestToken() + Math.max(lead(), distanceAfterVotingRound()));
			this.outrun = true;
			this.outrunAt = this.group.thread().nanos();
			proposeToken();
		}
	}

	/**
	 * Returns whether the nodes seem to have granted the lock to different leases. A
	 * winner may then have overtaken many waiters at once.
	 */
	private boolean areNodesOutOfStep() {
		return this.hasSteppedAside || (this.group.nodes().size() > 1 && this.votes.holder() == null);
	}

	/** Raises the token so that the attempt stays ahead of those that came later. */
	private void returnToHead(long highestToken) {
		proposeAbove(highestToken + this.acquisition.tokens()
			.distanceAtHead(highestToken, this.acquisition.elapsedNanos(), this.acquisition.backoff().chance()));
	}

	private void proposeAbove(long token) {
		this.acquisition.sawToken(token);
		this.acquisition.assignLowestToken(this.lease);
		askNodes();
	}

	private void waitInLine() {
		long now = this.group.thread().nanos();
		this.acquisition.cancelPause();
		if (this.votes != this.inLineAfter) {
			this.acquisition.conclude(this.votes);
			this.inLineAfter = this.votes;
			this.inLineSince = now;
		}
		// A late vote must not delay the next voting round, as the other nodes may be
		// free
		long nanos = Math.max(0, untilFree() - (now - this.inLineSince));
		if (this.votes.includes(Vote.GRANTED)) {
			boolean soon = this.votes.isPassedOn() || this.votes.isSplit();
			nanos = soon ? this.acquisition.backoff().pauseWithGrantsNanos() : Math.min(nanos, BESIDE_HOLDER_NANOS);
		}
		this.acquisition.after(Math.min(this.acquisition.leftNanos(), nanos), this::endPause);
	}

	/** Returns the pause in line, which is shorter if the holder's lease ends sooner. */
	private long untilFree() {
		long pause = this.acquisition.backoff().pauseNanos(this.request.backoffStep(++this.pauses) + HEAD_START);
		Duration remaining = this.votes.untilFree();
		boolean sooner = remaining.compareTo(Duration.ZERO) > 0
				&& remaining.compareTo(Duration.ofNanos(pause - OVER_NANOS)) < 0;
		return sooner ? remaining.toNanos() + OVER_NANOS : pause;
	}

	/**
	 * Steps aside only if a second voting round has confirmed the first. Otherwise, the
	 * lock may be on its way to this attempt, or the line may move quickly enough anyway.
	 */
	private void endPause() {
		MajorityVote former = this.withGrants;
		this.withGrants = this.votes.includes(Vote.GRANTED) ? this.votes : null;
		if (this.acquisition.leftNanos() <= 0) {
			fail();
		}
		else if (former != null && this.withGrants != null && !this.votes.isPassedOn()
				&& (former.rival() == this.votes.rival() || (former.isSplit() && this.votes.isSplit()))) {
			this.acquisition.stepAside(this);
		}
		else {
			askAgain();
		}
	}

	/**
	 * Returns how far the next token must lie above the node's highest token. An instance
	 * that is nearer to the store and takes the lock repeatedly raises the highest token
	 * while this request travels. After two voting rounds in a row were too low, the lead
	 * allows for two round trips.
	 */
	private long lead() {
		if (!this.outrun) {
			return 0;
		}
		long roundTrip = TimeUnit.NANOSECONDS.toMicros(this.group.thread().nanos() - this.outrunAt);
		return this.acquisition.tokens().lead(this.votes.highestToken(), 2 * roundTrip);
	}

	/**
	 * Notes that the voting round's token was too low, and returns the distance for the
	 * next.
	 */
	private long distanceAfterVotingRound() {
		long highestToken = this.votes.highestToken();
		long rise = (this.formerHighestToken != 0) ? Math.max(0, highestToken - this.formerHighestToken) : 0;
		this.formerHighestToken = highestToken;
		this.roundTripMicros = this.acquisition.votingRoundMicros();

		return this.acquisition.tokens()
			.distance(highestToken, rise, this.roundTripMicros, this.acquisition.backoff()::chance);
	}

	/** Counts the vote of a node that has granted the lock from its queue. */
	void grantedLater(int node, NodeMessage.Granted message) {
		Session session = this.lease.heldUnder(node);
		if (message.token() == this.lease.token() && session != null) {
			this.othersWait |= message.others();
			countVote(this.votes, node, session, new Answer.Granted());
		}
	}

	/**
	 * Proposes a higher token after a node has said that the token has become too low for
	 * its queue. The attempt has been overtaken, so it returns to the head of the queue.
	 * An attempt with grants waits for its pause, because two of them would keep
	 * overtaking each other.
	 */
	void passedOver(NodeMessage.Refused message) {
		if (this.state != State.ASKING || this.hasGrants || message.token() != this.lease.token()
				|| !MajorityVote.isCredible(message.highestToken())) {
			return;
		}
		if (this.acquisition.leftNanos() > 0) {
			// Otherwise the attempt may stay out of the queue until its timer fires
			this.votingRoundsLeft = MAX_VOTING_ROUNDS;
		}
		if (this.votingRoundsLeft <= 0) {
			return;
		}
		if (areNodesOutOfStep()) {
			returnToHead(message.highestToken());
		}
		else {
			proposeAbove(message.highestToken() + this.acquisition.tokens()
				.distance(message.highestToken(), 0, this.roundTripMicros, this.acquisition.backoff()::chance));
		}
	}

	/** Starts another voting round, because a message with a grant may have been lost. */
	private void askAgain() {
		this.votingRoundsLeft = MAX_VOTING_ROUNDS;
		if (!this.votes.isInLine() || hasOtherSessions()) {
			raiseToken();
		}
		else {
			askNodes();
		}
	}

	private void raiseToken() {
		if (this.hasPlace) {
			this.hasPlace = false;
			returnToHead(this.votes.highestToken());
		}
		else {
			proposeToken();
		}
	}

	/**
	 * Returns whether a session has changed since the last voting round. The token must
	 * then change too, or a message about the old grant could be mistaken for the new
	 * grant.
	 */
	private boolean hasOtherSessions() {
		return IntStream.range(0, this.group.nodes().size())
			.anyMatch((node) -> this.lease.wasAskedUnderAnother(node, this.group.sessions().use(node)));
	}

	@Override
	void handOut() {
		if (this.othersWait) {
			this.lease.markContended();
		}
		if (this.votes.isGrantedByAll()) {
			this.messages.forget(this.lease.number());
		}
		else {
			// The lease may still be in a node's queue, and get that vote later
			this.messages.forgetLater(this.lease.number());
		}
		super.handOut();
	}

	@Override
	void addLateVote(int node) {
		super.addLateVote(node);
		if (this.votes.isGrantedByAll()) {
			this.messages.forget(this.lease.number());
		}
	}

	@Override
	void giveBack() {
		if (this.state == State.ASKING) {
			this.messages.forget(this.lease.number());
		}
		super.giveBack();
	}

}
