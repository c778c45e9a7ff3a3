package io.quorumlock.quorum.sync;

import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.node.Answer;
import org.slf4j.Logger;

/** Tells the operator what the copying has done, and what it is waiting for. */
final class SyncLog {

	private static final Logger logger = Loggers.get(StateSync.class);

	private final WarnOnce warnings = new WarnOnce(logger);

	private final String namespace;

	private final SyncRules rules;

	SyncLog(String namespace, SyncRules rules) {
		this.namespace = namespace;
		this.rules = rules;
	}

	/** Warns if a node has refused a request. An outage has its own warning. */
	void failed(String node, Answer.Missing answer) {
		if (answer instanceof Answer.Failed) {
			this.warnings.about(node)
				.addKeyValue("node", node)
				.log("The saved state cannot be copied to the Redis node '{}': {}. The copying continues by itself "
						+ "when you have corrected that. Until then, do not restart or remove another node", node,
						answer.reason());
		}
	}

	/** Reports the end of a pass. */
	void copied(SyncView view, long copies) {
		if (copies > 0) {
			logger.info("Made {} copies of saved values for the Redis nodes that lacked them", copies);
		}
		if (this.rules.mayMark(view)) {
			this.warnings.reset();
			if (this.rules.mayHaveLostValues(view)) {
				logger.warn(
						"A quorum of the Redis nodes {} was emptied or replaced before the saved state "
								+ "could be copied, so checkpoints, pauses and last runs may be missing or outdated. "
								+ "Check your jobs. Set appendonly yes, and restart a node only while all are in sync",
						view.latestMark().names());
			}
		}
		else if (lacksEarlierNodes(view)) {
			this.warnings.atWarn().log("The Redis nodes cannot get in sync, because {}", obstacle(view));
		}
	}

	/** Says why the sources are not all in sync, although the instances agree. */
	String obstacle(SyncView view) {
		if (lacksEarlierNodes(view)) {
			SyncMark mark = view.latestMark();
			return "the saved state was on " + mark.quorum() + " of " + mark.names() + ", and too few of them are "
					+ "listed now. Add the missing ones as the page 'The Redis quorum' of the reference describes, "
					+ "and then remove nodes in smaller steps. If they are gone for good, "
					+ "accept the loss by running 'HDEL lock:{0}:v1 sync:" + this.namespace + "' on each listed node";
		}
		if (!view.silent().isEmpty() && !this.rules.canSpareSilentNodes(view)) {
			return "waiting until " + view.silent()
					+ " is back or replaced, because it may have the only copy of a value";
		}
		return view.all(NodeReading::isSettled) ? "the saved state is being copied"
				: "waiting until the new or restarted nodes vote";
	}

	private boolean lacksEarlierNodes(SyncView view) {
		return view.silent().isEmpty() && !this.rules.listsEarlierNodes(view);
	}

}
