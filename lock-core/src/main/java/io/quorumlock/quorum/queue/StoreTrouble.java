package io.quorumlock.quorum.queue;

import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.RoundListener;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Remembers whether it is the store that holds up a {@link LockQueue}. Only the first
 * caller of a queue asks the nodes. Those behind it must not be told that the lock is
 * taken if nobody has seen a holder, or an outage would pass for contention. Thread-safe.
 */
final class StoreTrouble implements RoundListener {

	private final Ticker ticker;

	private @Nullable AcquireResult refusal;

	private boolean overdue;

	private boolean wasTaken;

	/** When the lock was last known to have a holder, on the monotonic clock. */
	private long takenAt;

	StoreTrouble(Ticker ticker) {
		this.ticker = ticker;
	}

	@Override
	public synchronized void foundTaken() {
		this.refusal = null;
		this.wasTaken = true;
		this.takenAt = this.ticker.nanos();
	}

	@Override
	public synchronized void foundUnavailable(AcquireResult refusal, boolean overdue) {
		this.refusal = refusal;
		this.overdue = overdue;
	}

	/**
	 * Returns the refusal for a caller whom only the store has kept from the lock, and
	 * {@code null} for any other. A caller without a wait time has not waited for an
	 * overdue answer, and gives way to the one that does.
	 */
	synchronized @Nullable AcquireResult refusalFor(QueuedCaller caller) {
		boolean hasMetHolder = this.wasTaken && this.takenAt - caller.since() >= 0;
		return (hasMetHolder || (this.overdue && !caller.waits())) ? null : this.refusal;
	}

}
