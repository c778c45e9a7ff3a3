package io.quorumlock.quorum.lease;

/** Decides what happens when a caller no longer holds its lease. */
public interface EndHandler {

	/**
	 * The handler for the lease of a role. It releases the lease on the nodes at once,
	 * because no other caller of this instance waits for it.
	 */
	EndHandler ROLE = new EndHandler() {

		@Override
		public void ended(CallerLease callerLease) {
			callerLease.lease().release(callerLease.keptNanos());
		}

		@Override
		public void lost(CallerLease callerLease) {
		}

		@Override
		public void contended(QuorumLease lease) {
		}

	};

	/**
	 * Called on the releasing thread after the caller has released its lease. The
	 * implementation must see to it that {@link CallerLease#confirmReleased()} is called
	 * eventually.
	 */
	void ended(CallerLease callerLease);

	/** Called on any thread after the lease was lost, possibly more than once. */
	void lost(CallerLease callerLease);

	/** Called on the engine thread when another instance waits for the lock. */
	void contended(QuorumLease lease);

}
