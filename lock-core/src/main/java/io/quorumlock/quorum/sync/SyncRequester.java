package io.quorumlock.quorum.sync;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.SyncOperation;
import io.quorumlock.quorum.link.NodeResultCollector;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.time.Timers;

/**
 * Sends the requests of the copying. They bypass the circuit breakers, so that a slow
 * page does not cost a node its votes, and a distant node gets the state too.
 */
record SyncRequester(VotingNodes nodes) {

	static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

	/** Asks one node, and reports once: its answer, or why there is none. */
	void ask(int node, SyncOperation operation, Consumer<Answer> reply) {
		NodeResultCollector<Answer> first = new NodeResultCollector<>(1,
				(answers) -> reply.accept(Objects.requireNonNull(answers.get(0))));
		Timers.Timer timeout = this.nodes.thread()
			.schedule(TIMEOUT_NANOS, () -> first.add(0, new Answer.Unanswered("no answer in time")));
		this.nodes.link(node).probe(operation, (answer) -> {
			if (!(answer instanceof Answer.Overdue)) {
				timeout.cancel();
				first.add(0, answer);
			}
		});
	}

}
