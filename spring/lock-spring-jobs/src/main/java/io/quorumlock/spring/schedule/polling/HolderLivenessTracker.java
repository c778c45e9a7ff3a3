package io.quorumlock.spring.schedule.polling;

import java.util.concurrent.TimeUnit;

import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;

/**
 * Tells a living holder of a lock from a dead one. The store names both, but only the
 * lease of a living holder is renewed. Times are those of the monotonic clock.
 * Thread-safe.
 */
final class HolderLivenessTracker {

	/** How far the end of a lease may seem to move because answers are delayed. */
	private static final long ERROR_NANOS = TimeUnit.SECONDS.toNanos(2);

	private @Nullable HolderOrWaiter holder;

	private long expiresAt;

	private long reportedAt;

	/** A time after which the holder has taken or renewed the lock, if one is known. */
	private @Nullable Long activeAfter;

	synchronized void reported(@Nullable OwnerReport report, long now) {
		HolderOrWaiter before = this.holder;
		this.holder = (report != null) ? report.holder() : null;
		long expires = now + ((report != null) ? report.remaining().toNanos() : 0);
		if (this.holder == null || before == null) {
			this.activeAfter = null;
			this.expiresAt = expires;
		}
		else if (!this.holder.equals(before) || expires - this.expiresAt > ERROR_NANOS) {
			this.activeAfter = this.reportedAt;
			this.expiresAt = expires;
		}
		this.reportedAt = now;
	}

	/**
	 * Returns the instance that holds the lock, if it has taken or renewed it since the
	 * given time.
	 */
	synchronized @Nullable String holderActiveSince(long time) {
		return (this.holder != null && this.activeAfter != null && this.activeAfter - time >= 0)
				? this.holder.instanceId() : null;
	}

}
