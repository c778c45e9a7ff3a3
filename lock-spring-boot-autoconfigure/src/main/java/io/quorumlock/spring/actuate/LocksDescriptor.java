package io.quorumlock.spring.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The locks that an instance holds or waits for.
 *
 * @param instanceId the public id of the instance that was asked
 * @param quorum how many nodes must grant a lock
 * @param held how many locks it holds
 * @param waiting the number of callers that wait for a lock
 * @param locks the locks, those held longest first
 * @param methods the durations of annotated methods and their sources, by name of the
 * lock, method and attribute
 */
public record LocksDescriptor(String instanceId, String namespace, int quorum, int held, int waiting,
		List<LockDescriptor> locks,
		Map<String, Map<String, Map<String, ConfiguredTime>>> methods) implements OperationResponseBody {

	/**
	 * A lock that an instance holds or waits for.
	 *
	 * @param keys its keys, empty if the name alone is locked
	 * @param waiting the number of callers on this instance that wait for it
	 */
	public record LockDescriptor(String name, List<String> keys, String scope, @Nullable HoldingDescriptor holding,
			int waiting) {

	}

	/**
	 * A holder.
	 *
	 * @param holder the name of the thread that asked for the lock
	 * @param since when it was acquired, by the clock of this instance
	 * @param held how long it has been held
	 * @param remaining how long it stays held if no further renewal succeeds
	 * @param wantedElsewhere whether another instance is known to wait for it
	 */
	public record HoldingDescriptor(long token, String holder, Instant since, Duration held, Duration remaining,
			boolean wantedElsewhere) {

	}

}
