package io.quorumlock.quorum.lease;

import java.util.function.Consumer;
import java.util.function.Function;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.quorum.link.QuorumPoll;
import io.quorumlock.quorum.session.Session;
import org.jspecify.annotations.Nullable;

/**
 * A request that only the owner of a lock may send. If it has to be repeated, it first
 * asks for the node's vote.
 *
 * @param operation creates the operation for the session under which a node is asked
 */
record OwnerQuestion(CallerLease caller, Function<SessionId, Operation> operation) implements QuorumPoll.Question {

	@Override
	public void ask(int node, boolean isRepeated, Consumer<Answer> reply) {
		QuorumLease lease = this.caller.lease();
		if (isRepeated) {
			lease.group().askForVote(lease, node);
		}
		Session session = lease.heldUnder(node);
		if (session == null && isRepeated) {
			session = openingSession(lease, node);
		}
		if (session != null) {
			lease.group().nodes().link(node).send(this.operation.apply(session.id()), reply);
		}
		else {
			reply.accept(new Answer.NotSent("it has not granted the lease"));
		}
	}

	/**
	 * Returns the session that a node has yet to confirm, if there is one. A poll gives
	 * up on a node that has not answered lately, unless a request to it is under way. So
	 * the request is sent under this session, although the node will refuse it. The poll
	 * then either asks again, or can report why the node has not answered.
	 */
	private static @Nullable Session openingSession(QuorumLease lease, int node) {
		Session session = lease.group().sessions().current(node);
		return (session != null && !session.isConfirmed()) ? session : null;
	}

	/** After a hand-off, the next caller of this instance uses the same grants. */
	@Override
	public boolean mayRepeat() {
		return this.caller.isHeld();
	}

}
