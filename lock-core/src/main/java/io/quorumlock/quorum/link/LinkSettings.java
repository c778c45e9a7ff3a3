package io.quorumlock.quorum.link;

import java.time.Duration;

/**
 * The timeouts and limits of a link.
 *
 * @param minTimeout how long to wait for an answer of a node that is known to be fast
 * @param timeout how long to wait for an answer at most
 * @param breakerCalls the number of calls over which the breaker counts failures; it
 * opens when half of them failed
 * @param breakerWait how long an open breaker blocks calls before one of them tries again
 */
public record LinkSettings(Duration minTimeout, Duration timeout, int maxBatch, int breakerCalls,
		Duration breakerWait) {

	public static LinkSettings withTimeout(Duration timeout) {
		return withTimeouts(timeout, timeout);
	}

	/** The usual settings with a timeout that is calibrated from the node's latency. */
	public static LinkSettings withTimeouts(Duration min, Duration max) {
		return new LinkSettings(min, max, 256, 6, max.multipliedBy(10));
	}

}
