package io.quorumlock.spring.autoconfigure.node;

import java.time.Duration;
import java.util.Map;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.spring.autoconfigure.properties.StartupCheck;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks at the start of an application whether its nodes can grant locks. */
record QuorumCheck(StartupCheck mode) {

	private static final Logger logger = LoggerFactory.getLogger(QuorumCheck.class);

	private static final int MORE_LOOKS = 20;

	private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

	/**
	 * Warns, or fails, if too few nodes can be used. A node that has not answered yet is
	 * no reason to warn, as this machine may be the slow one, and is waited for before
	 * the check fails.
	 * @param nodes the nodes, after their first attempt to connect
	 * @throws UnusableNodesException if the application must not start without them
	 */
	void report(ConnectedNodes nodes) {
		if (this.mode == StartupCheck.NONE) {
			return;
		}
		int count = nodes.nodes().size();
		int quorum = nodes.settings().quorum();
		if (count % 2 == 0) {
			logger.warn(
					"{} nodes tolerate no more failures than {}. Use an odd number, except while you move the locks",
					count, count - 1);
		}
		Map<String, NodeProblem> problems = nodes.problems();
		if (this.mode == StartupCheck.FAIL) {
			for (int looks = 0; looks < MORE_LOOKS && isUndecided(count, quorum, problems); looks++) {
				problems = nodes.problemsAfter(BETWEEN_LOOKS);
			}
		}
		if (count - problems.size() >= quorum) {
			return;
		}
		boolean lastsForEver = problems.values().stream().anyMatch((problem) -> problem.script() != null);
		if (this.mode == StartupCheck.FAIL || lastsForEver) {
			throw new UnusableNodesException(count, quorum, problems);
		}
		if (!isUndecided(count, quorum, problems)) {
			logger.warn("{}. Methods that need a lock fail until enough nodes are usable",
					UnusableNodesException.message(count, quorum, problems));
		}
	}

	private static boolean isUndecided(int count, int quorum, Map<String, NodeProblem> problems) {
		long silent = problems.values().stream().filter((problem) -> problem.kind() == Kind.SILENT).count();
		int usable = count - problems.size();
		return usable < quorum && usable + silent >= quorum;
	}

}
