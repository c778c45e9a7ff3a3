package io.quorumlock.records.node;

import java.util.Set;

import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import org.slf4j.Logger;

/**
 * Warns that a store refuses messages. Locks work without messages, so such a store stays
 * in use. Thread-safe.
 */
final class RefusedMessageWarning {

	private static final Logger logger = Loggers.get(RefusedMessageWarning.class);

	private static final Set<Kind> REFUSALS = Set.of(Kind.PERMISSION, Kind.REFUSED);

	private static final int MAX_WARNINGS = 10;

	private final WarnOnce warnOnce = new WarnOnce(logger, MAX_WARNINGS);

	private final String node;

	RefusedMessageWarning(String node) {
		this.node = node;
	}

	/** Returns whether a problem is a refusal, and logs each reason for one once. */
	boolean note(NodeProblem problem) {
		if (!REFUSALS.contains(problem.kind())) {
			return false;
		}
		this.warnOnce.about(problem.reason())
			.addKeyValue("node", this.node)
			.log("The lock store '{}' carries no messages between the instances, so waiting calls get their "
					+ "locks later: {}", this.node, problem.reason());
		return true;
	}

}
