package io.quorumlock.spring.autoconfigure.store;

import java.time.Duration;
import java.util.Map;

import io.quorumlock.log.Loggers;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.spring.autoconfigure.properties.StartupCheck;
import org.slf4j.Logger;

/**
 * Checks at startup whether the store can grant locks, as {@code lock.startup-check}
 * demands.
 */
record QuorumCheck(StartupCheck mode) {

	private static final Logger logger = Loggers.get(QuorumCheck.class);

	private static final int MAX_RECHECKS = 20;

	private static final Duration RECHECK_INTERVAL = Duration.ofMillis(500);

	/**
	 * Logs a warning or throws an exception if too few nodes are usable. A node that has
	 * not answered yet causes no warning, because this machine may be the slow side. In
	 * the mode {@code FAIL}, the check waits a while for such a node before it fails. A
	 * problem that {@linkplain StoreType#preventsStart prevents the start}, such as
	 * missing tables, fails in the mode {@code WARN} too.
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
			logger.warn("The store for locks has {} servers, which tolerate no more failures than {}. List an odd "
					+ "number of servers in 'lock.nodes', except while you move the locks", count, count - 1);
		}
		Map<String, NodeProblem> problems = nodes.problems();
		if (this.mode == StartupCheck.FAIL) {
			for (int rechecks = 0; rechecks < MAX_RECHECKS && isUndecided(count, quorum, problems); rechecks++) {
				problems = nodes.problemsAfter(RECHECK_INTERVAL);
			}
		}
		if (count - problems.size() >= quorum) {
			if (!problems.isEmpty()) {
				logger.info("Enough nodes are usable for locks: {} of {}, and {} are needed", count - problems.size(),
						count, quorum);
			}
			return;
		}
		if (this.mode == StartupCheck.FAIL || UnusableNodesException.preventsStart(problems, nodes.types())) {
			throw new UnusableNodesException(count, quorum, problems, nodes.types());
		}
		// An unsupported node has logged its own warning, with the remedy
		if (!isUndecided(count, quorum, problems) && nodes.unsupported().isEmpty()) {
			logger.warn("{}. The application starts, but calls that need a lock fail until the store is usable",
					UnusableNodesException.message(count, quorum, problems, nodes.types()));
		}
	}

	/** Returns whether the quorum depends on nodes that have not answered yet. */
	private static boolean isUndecided(int count, int quorum, Map<String, NodeProblem> problems) {
		long silent = problems.values().stream().filter((problem) -> problem.kind() == Kind.SILENT).count();
		int usable = count - problems.size();
		return usable < quorum && usable + silent >= quorum;
	}

}
