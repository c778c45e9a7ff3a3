package io.quorumlock.spring.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import io.quorumlock.LockAccess;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The response of the {@code locks} endpoint.
 *
 * @param locks the locks that this instance holds or waits for, the longest held first
 * @param methods the durations of annotated methods, by lock name, method and attribute
 * @param instancesAgree whether all instances are known to use the nodes and the quorum
 * of this instance. Like the following components, it is {@code null} if the application
 * has built its lock manager itself
 * @param disagreement what differs or is unknown, unless the instances agree
 * @param instances the instances that are registered in the store
 * @param nodes whether each node is in sync, or {@code null} unless the store is a quorum
 * of Redis nodes
 */
public record LocksDescriptor(String instanceId, String namespace, int quorum, int held, int waiting,
		List<LockDescriptor> locks, Map<String, Map<String, Map<String, ConfiguredTime>>> methods,
		@Nullable Boolean instancesAgree, @Nullable String disagreement, @Nullable List<InstanceDescriptor> instances,
		@Nullable Map<String, NodeSyncDescriptor> nodes) implements OperationResponseBody {

	/** A lock, with the number of callers of this instance that wait for it. */
	public record LockDescriptor(String name, List<String> keys, String scope, @Nullable HoldingDescriptor holding,
			int waiting) {

	}

	/**
	 * How this instance holds a lock. The times come from this instance's clock.
	 *
	 * @param holder the thread that asked for the lock
	 * @param wantedElsewhere whether another instance has asked for the lock
	 * @param holders how many calls on this instance hold the lock. Only readers can be
	 * several, and the other components then describe the reader that began first
	 */
	public record HoldingDescriptor(long token, String holder, Instant since, Duration held, Duration remaining,
			boolean wantedElsewhere, LockAccess access, int holders) {

	}

}
