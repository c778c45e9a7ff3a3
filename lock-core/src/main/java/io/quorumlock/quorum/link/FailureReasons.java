package io.quorumlock.quorum.link;

import java.util.concurrent.TimeUnit;

/**
 * The phrases that explain, in exceptions and health details, why an answer is missing.
 */
final class FailureReasons {

	static final String LATE = "no answer in time";

	private FailureReasons() {
	}

	/** Says that the node has been silent for the store timeout. */
	static String silent(LinkSettings settings) {
		return "no answer for " + settings.storeTimeout().toMillis()
				+ " ms, which is lock.store-timeout; check the store and the network";
	}

	/** Says that the node may be too far away for the longest node timeout. */
	static String distant(LinkSettings settings, long latencyNanos) {
		// Setting only lock.node-timeout would turn off the waiting for a slow store
		String advice = settings.isPatient()
				? "if that is normal, raise lock.node-timeout and also set lock.store-timeout"
				: "raise lock.node-timeout if that is normal";
		return "no answer within " + settings.timeout().toMillis() + " ms, and its last one took "
				+ TimeUnit.NANOSECONDS.toMillis(latencyNanos) + " ms: " + advice;
	}

}
