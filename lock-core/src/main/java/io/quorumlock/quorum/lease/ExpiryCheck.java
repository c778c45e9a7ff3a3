package io.quorumlock.quorum.lease;

import io.quorumlock.time.Moment;

/**
 * Ends an expired lease as lost before its holder can release it. After a pause of the
 * process, the holder may run before the timer of the deadline does.
 * <p>
 * {@link QuorumLease#isHeld()} has the same effect, but reads the clocks again for each
 * slot of a writer. This check reads them once. Any thread may run it.
 */
final class ExpiryCheck {

	private ExpiryCheck() {
	}

	static void beforeRelease(CallerLease caller) {
		// The QuorumLease of a caller that has ended may already serve the next caller
		if (caller.isLive()) {
			loseIfOver(caller.lease(), Moment.now(caller.thread().ticker()));
		}
	}

	private static void loseIfOver(QuorumLease lease, Moment now) {
		if (lease.isLive() && lease.voterSet().hasExpired(now)) {
			lease.expire();
		}
		for (QuorumLease readerSlot : lease.readerSlots()) {
			loseIfOver(readerSlot, now);
			if (!readerSlot.isLive()) {
				// Passes the loss of the slot on to the writer
				lease.isHeldWith(readerSlot);
			}
		}
	}

}
