package io.quorumlock.quorum.acquire;

import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;

/** Receives the intermediate results of an acquisition, on the engine thread. */
public interface VotingRoundListener {

	/** A listener that ignores everything. */
	VotingRoundListener NONE = new VotingRoundListener() {
	};

	/**
	 * Called when the nodes have answered that another caller holds the lock.
	 * @param holder the holder that a quorum names, or {@code null}
	 */
	default void foundTaken(@Nullable HolderOrWaiter holder) {
	}

	/**
	 * Called when too few nodes have voted.
	 * @param refusal the result for a caller whose time runs out now
	 * @param overdue whether the missing answers are still expected
	 */
	default void foundUnavailable(AcquireResult refusal, boolean overdue) {
	}

}
