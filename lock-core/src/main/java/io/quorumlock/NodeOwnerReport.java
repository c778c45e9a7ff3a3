package io.quorumlock;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The owner of a lock according to one node.
 *
 * @param node host and port of the node, without credentials
 * @param state whether the lock is held there
 * @param holder the public id of the holder's instance, {@code null} if it is not held
 * @param token the holder's fencing token, {@code null} if it is not held
 * @param remaining how long it is still held if the holder does not renew, {@code null}
 * if it is not held
 */
public record NodeOwnerReport(String node, State state, @Nullable String holder, @Nullable FencingToken token,
		@Nullable Duration remaining) {

	/** The report of a node on which the lock is not held. */
	public static NodeOwnerReport of(String node, State state) {
		return new NodeOwnerReport(node, state, null, null, null);
	}

	/** Whether a lock is held on a node. */
	public enum State {

		HELD,

		/** The lock is free. */
		FREE,

		/** The node does not vote, as it may have forgotten grants. */
		QUARANTINED,

		/** The node has not answered in time, or could not be asked. */
		NO_ANSWER

	}

}
