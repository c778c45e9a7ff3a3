package io.quorumlock.quorum.acquire;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeMessage;
import io.quorumlock.quorum.lease.LeaseGroup;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.session.Session;

/**
 * An attempt that waits in the queues of the nodes if the lock is taken. When the holder
 * releases the lock, each node grants it to the next lease in its queue and sends that
 * lease's instance a message.
 */
final class QueuedAttempt extends Attempt {

	private final NodeMessageDispatcher messages;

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

	QueuedAttempt(Acquisition acquisition, QuorumLease lease, LeaseGroup group, NodeMessageDispatcher messages) {
		super(acquisition, lease, group);
		this.messages = messages;
		messages.expect(lease.number(), this);
	}

	@Override
	boolean enqueues() {
		return true;
	}

	@Override
	void proposeAgain() {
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
		if (this.votes.highestToken() >= this.lease.token() && this.votingRoundsLeft > 0) {
			// The proposed token was too low for the lease to enter the queues
			this.acquisition.sawToken(this.votes.highestToken() + Math.max(lead(), distanceAfterVotingRound()));
			this.outrun = true;
			this.outrunAt = this.group.thread().nanos();
			proposeToken();
		}
		else {
			this.outrun = false;
			this.formerHighestToken = 0;
			this.acquisition.inLine(this, this.votes);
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
		return distance(highestToken, rise);
	}

	private long distance(long highestToken, long rise) {
		return this.acquisition.tokens().distance(highestToken, rise, this.roundTripMicros, this.acquisition::chance);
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
	 * Proposes a higher token after a node has dropped this attempt from its queue
	 * because the token had become too low. It was the attempt's turn, so it takes the
	 * lowest token that it knows of, which puts it at the head of the queue again. If the
	 * node has meanwhile granted the lock to a waiter from further back, that token is
	 * too low as well, and the attempt joins the end of the queue.
	 */
	void passedOver(NodeMessage.Refused message) {
		if (this.state != State.ASKING || message.token() != this.lease.token()
				|| !MajorityVote.isCredible(message.highestToken())) {
			return;
		}
		if (this.acquisition.hasWaitTimeLeft()) {
			// Otherwise the attempt may stay out of the queue until its timer fires
			this.votingRoundsLeft = MAX_VOTING_ROUNDS;
		}
		if (this.votingRoundsLeft > 0) {
			this.acquisition.sawToken(message.highestToken() + distance(message.highestToken(), 0));
			this.acquisition.assignLowestToken(this.lease);
			askNodes();
		}
	}

	/** Starts another voting round, because a message with a grant may have been lost. */
	void askAgain() {
		if (this.state != State.ASKING) {
			return;
		}
		this.votingRoundsLeft = MAX_VOTING_ROUNDS;
		if (this.votes.highestToken() >= this.lease.token() || hasOtherSessions()) {
			proposeToken();
		}
		else {
			askNodes();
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
