package io.quorumlock;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The owner of a lock according to one node: the public id of its instance, its token,
 * and how long it holds unless it renews. All three are {@code null} if there is none.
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
