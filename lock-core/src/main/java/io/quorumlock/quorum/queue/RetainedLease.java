package io.quorumlock.quorum.queue;

import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.time.EngineThread;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a lease on the nodes for a while after its last holder has released it, because
 * another caller of this instance may need the lock soon. The monitor of the
 * {@link LockQueue} guards this class.
 */
final class RetainedLease {

	private final EngineThread thread;

	private final Runnable due;

	/** The lease of the last holder, or {@code null} if nothing is retained. */
	private @Nullable CallerLease last;

	private long until;

	/** Whether a timer is running. */
	private boolean hasTimer;

	RetainedLease(EngineThread thread, Runnable due) {
		this.thread = thread;
		this.due = due;
	}

	void begin(CallerLease ended, long nanos) {
		this.last = ended;
		this.until = this.thread.nanos() + nanos;
		setTimer();
	}

	boolean isOf(QuorumLease lease) {
		return this.last != null && this.last.lease() == lease;
	}

	/**
	 * Ends the retention, and returns the last holder's lease, or {@code null} if nothing
	 * is retained.
	 */
	@Nullable CallerLease end() {
		CallerLease ended = this.last;
		this.last = null;
		return ended;
	}

	/**
	 * Handles the timer. Ends the retention if its time is over, and otherwise sets the
	 * timer again and returns {@code null}.
	 */
	@Nullable CallerLease endIfOver() {
		this.hasTimer = false;
		if (this.last != null && this.until - this.thread.nanos() > 0) {
			setTimer();
			return null;
		}
		return end();
	}

	/** Sets the timer unless it is running, so that many retentions share one timer. */
	private void setTimer() {
		if (!this.hasTimer) {
			this.hasTimer = true;
			this.thread.schedule(this.until - this.thread.nanos(), this.due);
		}
	}

}
