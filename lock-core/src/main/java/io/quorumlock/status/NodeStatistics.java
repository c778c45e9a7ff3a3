package io.quorumlock.status;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Statistics about the calls from this instance to one node.
 *
 * @param name the name of the node, without credentials
 * @param answered the number of calls that the node answered in time
 * @param answerTime the total duration of the answered calls
 * @param failed the number of calls that the node did not answer in time
 * @param skipped the number of calls that were not sent, because the node was not
 * connected or its circuit breaker was open
 * @param latency how long the last answer took, or {@code null} if there has been no
 * answer yet
 * @param connected whether the node is connected and accepts writes
 * @param breaker the state of the circuit breaker
 * @param quarantined whether the node grants no new locks, because it may have lost data,
 * or because another instance uses another server for it
 */
public record NodeStatistics(String name, long answered, Duration answerTime, long failed, long skipped,
		@Nullable Duration latency, boolean connected, String breaker, boolean quarantined) {

	/**
	 * Returns whether the node is quarantined.
	 * @deprecated since 0.3.0 in favor of {@link #quarantined()}
	 */
	@Deprecated(since = "0.3.0")
	public boolean sitsOut() {
		return this.quarantined;
	}

}
