package io.quorumlock.quorum.link;

import java.time.Duration;

/**
 * The timeouts and limits of a link.
 *
 * @param minTimeout the time after which an answer is overdue if the node is known to be
 * fast
 * @param timeout the time after which an answer is overdue at the latest
 * @param storeTimeout the store timeout, which is how long the node may be silent before
 * it counts as down and overdue answers are given up. With zero, only the timeouts count
 * @param maxBatch the most operations that are sent in one batch
 * @param breakerCalls the number of recent calls that the circuit breaker considers. It
 * opens when half of them have failed
 * @param breakerWait how long an open breaker blocks calls before it lets one call
 * through
 */
public record LinkSettings(Duration minTimeout, Duration timeout, Duration storeTimeout, int maxBatch, int breakerCalls,
		Duration breakerWait) {

	/** Returns the default settings with a timeout that adapts to the node's latency. */
	public static LinkSettings withTimeouts(Duration min, Duration max, Duration storeTimeout) {
		return new LinkSettings(min, max, storeTimeout, 256, 6, max.multipliedBy(10));
	}

	/** Returns whether answers are still expected after the timeout. */
	boolean hasStoreTimeout() {
		return !this.storeTimeout.isZero();
	}

}
