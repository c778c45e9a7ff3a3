package io.quorumlock.quorum.acquire;

import java.util.stream.IntStream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeMessage;
import io.quorumlock.quorum.lease.LeaseGroup;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.session.Session;

/**
 * An attempt that may wait. If the lock is taken, it stays in the queues of the nodes,
 * and each of them grants it the lock by a message when the holder releases it.
 */
final class QueuedAttempt extends Attempt {

	private final NodeMessages messages;

	/** Whether another instance waits for the lock. */
	private boolean wanted;

	QueuedAttempt(Acquisition acquisition, QuorumLease lease, LeaseGroup group, NodeMessages messages) {
		super(acquisition, lease, group);
		this.messages = messages;
		messages.expect(lease.number(), this);
	}

	@Override
	boolean enqueues() {
		return true;
	}

	@Override
	void contended() {
		if (this.votes.fence() >= this.lease.token() && this.roundsLeft > 0) {
			// With so high a fence, the lease did not enter the queue
			proposeToken();
		}
		else {
			this.acquisition.inLine(this, this.votes);
		}
	}

	/** A node has given the lock to this attempt after its former holder. */
	void grantedLater(int node, NodeMessage.Granted message) {
		Session session = this.lease.heldUnder(node);
		if (message.token() == this.lease.token() && session != null) {
			this.wanted |= message.others();
			countVote(this.votes, node, session, new Answer.Granted());
		}
	}

	/** A node did not give the lock to this attempt, as its token is too low by now. */
	void passedOver(NodeMessage.Refused message) {
		if (this.state == State.ASKING && message.token() == this.lease.token() && this.roundsLeft > 0
				&& Votes.isCredible(message.fence())) {
			this.acquisition.sawToken(message.fence());
			proposeToken();
		}
	}

	/** A message may have been lost. */
	void askAgain() {
		if (this.state != State.ASKING) {
			return;
		}
		this.roundsLeft = MAX_ROUNDS;
		if (this.votes.fence() >= this.lease.token() || hasOtherSessions()) {
			proposeToken();
		}
		else {
			askNodes();
		}
	}

	/**
	 * The token has to change with a session, or a message about the old grant could be
	 * taken for one about the new.
	 */
	private boolean hasOtherSessions() {
		return IntStream.range(0, this.group.nodes().size())
			.anyMatch((node) -> this.lease.wasAskedUnderAnother(node, this.group.sessions().use(node)));
	}

	@Override
	void handOut() {
		if (this.wanted) {
			this.lease.want();
		}
		if (this.votes.isGrantedByAll()) {
			this.messages.forget(this.lease.number());
		}
		else {
			// It may still be in the queue of a node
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
