package io.quorumlock.spring.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The locks that an instance holds or waits for, those held longest first, and the
 * durations of annotated methods by name of the lock, method and attribute.
 */
public record LocksDescriptor(String instanceId, String namespace, int quorum, int held, int waiting,
		List<LockDescriptor> locks,
		Map<String, Map<String, Map<String, ConfiguredTime>>> methods) implements OperationResponseBody {

	/** A lock, with the number of callers of this instance that wait for it. */
	public record LockDescriptor(String name, List<String> keys, String scope, @Nullable HoldingDescriptor holding,
			int waiting) {

	}

	/** The thread that asked for the lock, with times by the clock of this instance. */
	public record HoldingDescriptor(long token, String holder, Instant since, Duration held, Duration remaining,
			boolean wantedElsewhere) {

	}

}
