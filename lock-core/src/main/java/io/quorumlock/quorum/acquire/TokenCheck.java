package io.quorumlock.quorum.acquire;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.link.CombinedAnswer;
import io.quorumlock.quorum.link.IntactMajority;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.link.VotingNodes;

/**
 * Finds the highest token of a lock after a quorum has granted it that includes a node
 * which has lost data. That node may have been the only one in the quorum to know the
 * token of the last holder. Only the engine thread uses this class.
 */
final class TokenCheck {

	private final QuorumLease lease;

	private final IntactMajority majority;

	private long highestToken;

	/**
	 * Creates the check without starting it.
	 * @param done receives the highest token of the nodes that have not granted the lock
	 */
	TokenCheck(QuorumLease lease, VotingNodes nodes, MajorityVote votes, LongConsumer done) {
		this.lease = lease;
		this.majority = new IntactMajority(nodes, votes.grantors(), votes.askedIn(),
				(node, reply) -> ask(nodes.link(node), reply), () -> done.accept(this.highestToken));
	}

	void start() {
		this.majority.start();
	}

	void cancel() {
		this.majority.cancel();
	}

	private void ask(NodeLink link, Consumer<Answer> reply) {
		List<String> names = this.lease.names();
		CombinedAnswer whole = new CombinedAnswer(names.size(), (answer, holdsNothing) -> reply.accept(answer));
		for (int i = 0; i < names.size(); i++) {
			Consumer<Answer> note = this::note;
			link.send(new Operation.QueryOwner(names.get(i)), note.andThen(whole.reply(i)));
		}
	}

	private void note(Answer answer) {
		long named = (answer instanceof Answer.Free free) ? free.highestToken()
				: (answer instanceof Answer.Taken taken) ? taken.highestToken() : 0;
		if (MajorityVote.isCredible(named)) {
			this.highestToken = Math.max(this.highestToken, named);
		}
	}

}
