package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import io.quorumlock.NodeHealth;
import io.quorumlock.QuorumHealth;
import io.quorumlock.node.Answer;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.link.NodeResultCollector;
import io.quorumlock.quorum.link.QuorumWait;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.sync.StateSync;
import org.jspecify.annotations.Nullable;

/** Checks whether each node answers and votes. It bypasses the circuit breakers. */
final class HealthCheck {

	/**
	 * The longest wait for a node. A health probe cannot wait for a long store timeout.
	 */
	private static final Duration LIMIT = Duration.ofSeconds(5);

	private final VotingNodes nodes;

	private final StateSync sync;

	HealthCheck(VotingNodes nodes, StateSync sync) {
		this.nodes = nodes;
		this.sync = sync;
	}

	/**
	 * Asks the nodes for their status.
	 * @param result receives the health once all nodes have answered or timed out
	 */
	void start(Consumer<QuorumHealth> result) {
		NodeResultCollector<NodeHealth> poll = new NodeResultCollector<>(this.nodes.size(),
				(healths) -> result.accept(new QuorumHealth(this.nodes.quorum(), present(healths))));
		QuorumWait wait = this.nodes.quorumWait(LIMIT);
		for (int i = 0; i < this.nodes.size(); i++) {
			int node = i;
			this.nodes.link(i)
				.probe(this.nodes.guard().statusQuery(), this.sync.queryForRecord(node),
						wait.expect(node, (answer) -> poll.add(node, read(node, answer))));
		}
	}

	private static List<NodeHealth> present(List<@Nullable NodeHealth> healths) {
		return healths.stream().filter(Objects::nonNull).toList();
	}

	private NodeHealth read(int node, Answer answer) {
		NodeLink link = this.nodes.link(node);
		String problem = (answer instanceof Answer.Missing missing) ? missing.reason() : null;
		boolean up = problem == null;
		boolean voting = answer instanceof Answer.VotingStatus status && votes(node, status);
		String detail = (problem != null) ? problem : this.nodes.describe(node);
		return new NodeHealth(link.name(), up, voting, up ? link.latency() : null, link.breakerState(), detail);
	}

	private boolean votes(int node, Answer.VotingStatus status) {
		this.nodes.guard().heard(node, status);
		return status.voting() && !this.nodes.servers().isDisputed(node);
	}

}
