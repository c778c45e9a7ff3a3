package io.quorumlock.spring.autoconfigure.store;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.Operation;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which nodes are unusable, and why. A node is unusable if it is not connected,
 * if it does not answer a status query properly, or if this machine's clock is so far
 * ahead that the node would refuse every lock.
 */
record NodeInspection(Duration maxClockSkew, Duration restartGuard, Timers timers, Ticker ticker) {

	private static final NodeProblem SILENT = new NodeProblem(Kind.SILENT, "no answer in time");

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	/**
	 * Asks all nodes at once.
	 * @param nodes the nodes, after their first attempt to connect
	 * @return the problem of each unusable node by its name, in the order of the nodes
	 */
	Map<String, NodeProblem> problems(List<? extends LeaseNode> nodes) {
		Map<String, CompletableFuture<@Nullable NodeProblem>> questions = new LinkedHashMap<>();
		nodes.forEach((node) -> questions.put(node.name(), problem(node)));
		Waits.atMost(TIMEOUT, CompletableFuture.allOf(questions.values().toArray(CompletableFuture<?>[]::new)));
		Map<String, NodeProblem> problems = new LinkedHashMap<>();
		questions.forEach((name, question) -> {
			NodeProblem problem = question.getNow(SILENT);
			if (problem != null) {
				problems.put(name, problem);
			}
		});
		return problems;
	}

	private CompletableFuture<@Nullable NodeProblem> problem(LeaseNode node) {
		if (!node.connected()) {
			return CompletableFuture.completedFuture(node.problem().orElse(SILENT));
		}
		CompletableFuture<@Nullable NodeProblem> result = new CompletableFuture<>();
		Operation greeting = new Operation.QueryStatus(this.restartGuard.toMillis());
		this.timers.execute(() -> node.submit(List.of(greeting), (batch) -> result.complete(problem(node, batch))));
		return result;
	}

	private @Nullable NodeProblem problem(LeaseNode node, BatchResult batch) {
		if (!(batch instanceof BatchResult.Answered answered)) {
			return node.problem().orElse(SILENT);
		}
		if (answered.answers().get(0) instanceof Answer.VotingStatus status) {
			Duration ahead = Duration.ofMillis((this.ticker.wallMicros() - status.nodeMicros()) / 1000);
			return (ahead.compareTo(this.maxClockSkew) <= 0) ? null
					: new NodeProblem(Kind.CLOCK, "this machine's clock is " + ahead.toSeconds()
							+ " s ahead of the server's, so the server refuses every lock; synchronize the clocks "
							+ "with NTP, or raise lock.max-clock-skew on all instances");
		}
		if (answered.answers().get(0) instanceof Answer.Failed failed) {
			return new NodeProblem(Kind.REFUSED, failed.reason());
		}
		return new NodeProblem(Kind.OTHER, "it sent an unexpected reply");
	}

}
