package io.quorumlock.quorum.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.link.IntactMajority;
import io.quorumlock.quorum.link.NodeRequest;
import io.quorumlock.quorum.link.NodeResultCollector;
import io.quorumlock.quorum.link.QuorumPoll;
import io.quorumlock.quorum.link.QuorumWait;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.sync.StateSync;
import org.jspecify.annotations.Nullable;

/**
 * One read of a saved value, which finds the last confirmed value or a later one. A
 * quorum is enough for that, unless it includes a node that has lost data. The read then
 * goes on until a majority of intact nodes has answered, even if the others agree. Only
 * the engine thread uses this class.
 */
final class ValueRead {

	private final VotingNodes nodes;

	private final StateSync sync;

	private final Operation.QueryValue query;

	private final Consumer<ValueAnswers> done;

	private final long askedIn;

	/**
	 * Creates the read without starting it.
	 * @param done receives the answers, whether or not a quorum has given one
	 */
	ValueRead(VotingNodes nodes, StateSync sync, Operation.QueryValue query, Consumer<ValueAnswers> done) {
		this.nodes = nodes;
		this.sync = sync;
		this.query = query;
		this.done = done;
		this.askedIn = nodes.intact().version();
	}

	/** Reads from the nodes that have granted a lease. */
	void startAsOwner(QuorumPoll.Question question) {
		poll(question, this::askIntactNodes);
	}

	void startWithoutLock() {
		poll((node, isRepeated, reply) -> this.nodes.link(node).send(this.query, reply), this::lookForLosses);
	}

	private void poll(QuorumPoll.Question question, Consumer<ValueAnswers> next) {
		new QuorumPoll(this.nodes, question, this::isEnough, (answers) -> {
			ValueAnswers found = new ValueAnswers(this.nodes, answers);
			(found.isConfirmed() ? next : this.done).accept(found);
		}).start();
	}

	/** Returns whether the read need not wait for the remaining nodes. */
	private boolean isEnough(List<@Nullable Answer> answers) {
		ValueAnswers found = new ValueAnswers(this.nodes, answers);
		return found.isAgreed() && this.nodes.intact().suffice(found.confirming(), this.askedIn)
				&& IntStream.range(0, this.nodes.size())
					.noneMatch((node) -> answers.get(node) == null && this.sync.isMissedByCopy(node));
	}

	/**
	 * Reads the records of the nodes if a missing answer could matter. A query needs no
	 * session, so nothing else would show that a node has been emptied a moment ago.
	 */
	private void lookForLosses(ValueAnswers found) {
		int confirming = found.confirming();
		if (found.isAgreed() || Integer.bitCount(confirming) == this.nodes.size()) {
			askIntactNodes(found);
			return;
		}
		NodeResultCollector<Boolean> poll = new NodeResultCollector<>(this.nodes.size(),
				(all) -> askIntactNodes(found));
		QuorumWait wait = this.nodes.quorumWait();
		IntStream.range(0, this.nodes.size()).forEach((node) -> {
			NodeRequest record = this.sync.queryForRecord(node);
			if (record == null || (confirming & 1 << node) == 0) {
				poll.add(node, false);
				return;
			}
			wait.send(node, record.operation(), record.reply().andThen((answer) -> poll.add(node, true)));
		});
	}

	private void askIntactNodes(ValueAnswers found) {
		if (this.nodes.intact().suffice(found.confirming(), this.askedIn)) {
			this.done.accept(found);
			return;
		}
		List<@Nullable Answer> answers = new ArrayList<>(found.answers());
		new IntactMajority(this.nodes, found.confirming(), this.askedIn,
				(node, reply) -> this.nodes.link(node).send(this.query, (answer) -> {
					if (answer instanceof Answer.Saved) {
						answers.set(node, answer);
					}
					reply.accept(answer);
				}), () -> this.done.accept(new ValueAnswers(this.nodes, answers)))
			.start();
	}

}
