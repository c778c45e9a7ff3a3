package io.quorumlock.quorum.acquire;

/**
 * Is told what an acquisition has found out while it goes on. Called on the engine's
 * thread.
 */
public interface RoundListener {

	/** A listener that ignores everything. */
	RoundListener NONE = new RoundListener() {
	};

	/** The nodes have answered that others hold the lock. */
	default void foundTaken() {
	}

	/**
	 * Too few nodes have voted.
	 * @param refusal what a caller is told whose time runs out now
	 * @param overdue whether the missing answers are still expected
	 */
	default void foundUnavailable(AcquireResult refusal, boolean overdue) {
	}

}
