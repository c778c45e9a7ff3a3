package io.quorumlock.quorum.queue;

import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.VotingRoundListener;
import io.quorumlock.status.HolderOrWaiter;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Remembers whether an unavailable store keeps the callers of a {@link LockQueue}
 * waiting. Only the first caller of a queue asks the nodes. The callers behind it must
 * not be told that the lock is taken if nobody has seen a holder, because an outage would
 * then look like contention. This class is thread-safe.
 */
final class StoreOutage implements VotingRoundListener {

	private final Ticker ticker;

	/** The latest failure of the store, or {@code null} if a holder was seen after it. */
	private @Nullable AcquireResult refusal;

	/** Whether the answers that the latest failure lacked are still expected. */
	private boolean overdue;

	private boolean wasTaken;

	private @Nullable HolderOrWaiter holder;

	/** When the lock was last known to have a holder, on the monotonic clock. */
	private long takenAt;

	StoreOutage(Ticker ticker) {
		this.ticker = ticker;
	}

	@Override
	public synchronized void foundTaken(@Nullable HolderOrWaiter holder) {
		this.holder = holder;
		this.refusal = null;
		this.wasTaken = true;
		this.takenAt = this.ticker.nanos();
	}

	@Override
	public synchronized void foundUnavailable(AcquireResult refusal, boolean overdue) {
		this.refusal = refusal;
		this.overdue = overdue;
	}

	/** Returns the holder that the nodes named last, or {@code null} if it is unknown. */
	synchronized @Nullable HolderOrWaiter holder() {
		return this.holder;
	}

	/**
	 * Returns the store's failure if only the store has kept the caller from the lock,
	 * and otherwise {@code null}. An answer that is merely overdue is no failure for a
	 * caller without a wait time. That caller has not waited for the answer, and is
	 * refused because another caller is ahead of it.
	 */
	synchronized @Nullable AcquireResult refusalFor(QueuedCaller caller) {
		boolean hasMetHolder = this.wasTaken && this.takenAt - caller.since() >= 0;
		return (hasMetHolder || (this.overdue && !caller.waits())) ? null : this.refusal;
	}

}
