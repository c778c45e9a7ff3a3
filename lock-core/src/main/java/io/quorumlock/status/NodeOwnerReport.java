package io.quorumlock.status;

import java.time.Duration;

import io.quorumlock.FencingToken;
import org.jspecify.annotations.Nullable;

/**
 * What one node reports about the holder of a lock: the holder's instance id, its fencing
 * token, and how long the lock stays held without a renewal. All three are {@code null}
 * if the node names no holder.
 */
public record NodeOwnerReport(String node, State state, @Nullable String holder, @Nullable FencingToken token,
		@Nullable Duration remaining) {

	/** Creates the report of a node that names no holder. */
	public static NodeOwnerReport of(String node, State state) {
		return new NodeOwnerReport(node, state, null, null, null);
	}

	/** Whether a lock is held on a node. */
	public enum State {

		/** An instance holds the lock. */
		HELD,

		/** The lock is free. */
		FREE,

		/**
		 * The node is quarantined, because it may have lost locks that it had granted.
		 */
		QUARANTINED,

		/** The node did not answer in time, or could not be asked. */
		NO_ANSWER,

		/**
		 * An instance reads under a read-write lock. The node has one such report for
		 * each instance that does.
		 */
		SHARED

	}

}
