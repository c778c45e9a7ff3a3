package io.quorumlock.quorum.lease;

/**
 * Repeats the releases that an error has interrupted before they changed anything. The
 * thread that meets the error may have no memory left, so it only sets two flags, and the
 * next renewal looks for the leases.
 */
final class DiscardedLeases {

	private volatile boolean areLeft;

	/** Notes that a lease was discarded. Any thread may call this method. */
	void note() {
		this.areLeft = true;
	}

	/** Releases the discarded leases of a group. Only the engine thread may call this. */
	void release(LeaseGroup group) {
		if (this.areLeft) {
			this.areLeft = false;
			group.leases()
				.flatMap((lease) -> lease.callers().stream())
				.filter(CallerLease::isDiscarded)
				.toList()
				.forEach(CallerLease::discard);
		}
	}

}
