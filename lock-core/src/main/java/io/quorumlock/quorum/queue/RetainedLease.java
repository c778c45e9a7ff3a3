package io.quorumlock.quorum.queue;

import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.time.EngineThread;
import org.jspecify.annotations.Nullable;

/**
 * A lease that its last caller has released, but that is kept on the nodes for a while,
 * as another caller of this process may want it soon. Guarded by the monitor of the
 * queue.
 */
final class RetainedLease {

	private final EngineThread thread;

	private final Runnable due;

	private @Nullable CallerLease last;

	private long until;

	private boolean watched;

	RetainedLease(EngineThread thread, Runnable due) {
		this.thread = thread;
		this.due = due;
	}

	void begin(CallerLease ended, long nanos) {
		this.last = ended;
		this.until = this.thread.nanos() + nanos;
		watch();
	}

	boolean isOf(QuorumLease lease) {
		return this.last != null && this.last.lease() == lease;
	}

	/** Takes the lease of the last caller, {@code null} if none is retained. */
	@Nullable CallerLease end() {
		CallerLease ended = this.last;
		this.last = null;
		return ended;
	}

	@Nullable CallerLease endIfOver() {
		this.watched = false;
		if (this.last != null && this.until - this.thread.nanos() > 0) {
			watch();
			return null;
		}
		return end();
	}

	/** One timer serves all retained leases, however short and many they are. */
	private void watch() {
		if (!this.watched) {
			this.watched = true;
			this.thread.schedule(this.until - this.thread.nanos(), this.due);
		}
	}

}
