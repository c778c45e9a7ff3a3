package io.quorumlock;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Statistics of the calls of this instance to one node.
 *
 * @param name host and port, without credentials
 * @param answered the number of calls that it answered in time
 * @param answerTime the total time of these calls
 * @param failed the number of calls that it did not answer in time
 * @param skipped the number of calls that were not sent, as it was not connected or its
 * breaker was open
 * @param latency of its last answer, {@code null} if there was none yet
 * @param connected whether it is usable now: connected, and accepting writes
 * @param breaker the state of the circuit breaker
 * @param quarantined whether it does not vote, as it may have forgotten grants
 */
public record NodeStatistics(String name, long answered, Duration answerTime, long failed, long skipped,
		@Nullable Duration latency, boolean connected, String breaker, boolean quarantined) {

	/**
	 * Whether the node does not vote, as it may have forgotten grants.
	 * @deprecated since 0.3.0 in favor of {@link #quarantined()}
	 */
	@Deprecated(since = "0.3.0")
	public boolean sitsOut() {
		return this.quarantined;
	}

}
