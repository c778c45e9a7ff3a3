package io.quorumlock.quorum.link;

import java.time.Duration;

/**
 * The timeouts and limits of a link.
 *
 * @param minTimeout the time after which an answer is overdue if the node is known to be
 * fast
 * @param timeout the time after which an answer is overdue at the latest
 * @param patience how long the node may be silent before overdue answers are no longer
 * expected and the node counts as down; zero to rely on the timeouts alone
 * @param maxBatch how many operations are sent in one batch at most
 * @param breakerCalls the number of calls over which the breaker counts failures; it
 * opens when half of them failed
 * @param breakerWait how long an open breaker blocks calls before one of them tries again
 */
public record LinkSettings(Duration minTimeout, Duration timeout, Duration patience, int maxBatch, int breakerCalls,
		Duration breakerWait) {

	/** The usual settings with a fixed timeout, after which no answer is expected. */
	public static LinkSettings withTimeout(Duration timeout) {
		return withTimeouts(timeout, timeout, Duration.ZERO);
	}

	/** The usual settings with a timeout that is calibrated from the node's latency. */
	public static LinkSettings withTimeouts(Duration min, Duration max, Duration patience) {
		return new LinkSettings(min, max, patience, 256, 6, max.multipliedBy(10));
	}

	/** Whether answers are still expected after the timeout. */
	boolean isPatient() {
		return !this.patience.isZero();
	}

}
