package io.quorumlock.quorum.lease;

import java.util.List;

/**
 * The read-write lock of which a {@link QuorumLease} is a part, as that lease sees it.
 * The lease of any other lock has {@link #NONE}.
 */
public interface ParentLock {

	/** The parent of a lease that stands alone. */
	ParentLock NONE = new ParentLock() {
	};

	/**
	 * Returns the reader slots without which the lease is not held. Any thread may call
	 * this method.
	 */
	default List<QuorumLease> readerSlots() {
		return List.of();
	}

	/**
	 * Returns the readers that hold the lease together, or that wait for its release to
	 * be confirmed. Any thread may call this method.
	 */
	default List<CallerLease> readers() {
		return List.of();
	}

	/**
	 * Called once, on any thread, when the lease has been released or lost. The nodes
	 * have not been told yet.
	 */
	default void ended(QuorumLease lease) {
	}

	/** Called on the engine thread when another request waits for the lease's lock. */
	default void wanted() {
	}

}
