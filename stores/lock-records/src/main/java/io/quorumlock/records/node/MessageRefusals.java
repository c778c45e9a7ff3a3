package io.quorumlock.records.node;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns that a store refuses messages. Locks work without messages, so such a store stays
 * in use. Thread-safe.
 */
final class MessageRefusals {

	private static final Logger logger = LoggerFactory.getLogger(MessageRefusals.class);

	private static final Set<Kind> REFUSALS = Set.of(Kind.PERMISSION, Kind.REFUSED);

	private static final int MAX_WARNINGS = 10;

	private final Set<String> logged = ConcurrentHashMap.newKeySet();

	private final String node;

	MessageRefusals(String node) {
		this.node = node;
	}

	/** Returns whether a problem is a refusal, and logs each reason for one once. */
	boolean note(NodeProblem problem) {
		if (!REFUSALS.contains(problem.kind())) {
			return false;
		}
		if (this.logged.size() < MAX_WARNINGS && this.logged.add(problem.reason())) {
			logger.atWarn()
				.addKeyValue("node", this.node)
				.log("The lock store '{}' carries no messages between the instances, so waiting calls get their "
						+ "locks later: {}", this.node, problem.reason());
		}
		return true;
	}

}
