package io.quorumlock.quorum.readwrite;

import java.time.Duration;

import io.quorumlock.LeaseRequest;
import io.quorumlock.internal.ReadWriteLockNames;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.QuorumRequest;
import io.quorumlock.quorum.acquire.VotingRoundListener;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;

/**
 * Gets a slot for the readers of a {@link ReaderGroup}. It asks for the slot that this
 * instance had last. If that slot is taken, a {@link ReadWritePoll} tells why. Behind a
 * writer, the search stays in the slot's queue, so that it is served before the next
 * writer. If another instance reads on the slot, or gets it first, the search moves to
 * another slot.
 * <p>
 * The callbacks only note what has happened, and the group calls {@link #advance} in a
 * later task. A request must not be cancelled from within its own callback. Only the
 * engine thread uses this class.
 */
final class ReaderSlotSearch implements VotingRoundListener {

	private final ReaderGroup group;

	private final ReadWriteLocks locks;

	private final ReaderBackoff pause;

	/** The slot to ask for, or 0 if a poll of all slots has to find one. */
	private int number;

	/** The slot that the instance preferred when this search last looked. */
	private int suggested;

	/** Cancels the request that is under way. */
	private @Nullable Runnable request;

	/** Whether the slot was found taken, so that earlier polls say nothing about now. */
	private boolean taken;

	/** How many writers have been seen at the gate while the request was waiting. */
	private int writers;

	/** The gate's token of the last of them. */
	private long lastWriter;

	/** Whether the slot was still taken after the first of them had gone. */
	private boolean passedOver;

	private boolean polling;

	/** The latest poll, until the search has acted on it. */
	private @Nullable ReadWritePoll poll;

	private boolean over;

	ReaderSlotSearch(ReaderGroup group, ReadWriteLocks locks) {
		this.group = group;
		this.locks = locks;
		this.pause = new ReaderBackoff(locks.thread(), locks.settings());
		this.number = locks.preferredSlot();
		this.suggested = this.number;
	}

	/**
	 * Takes the next step.
	 * @param waits whether any reader has a wait time
	 * @return after how many nanoseconds to call this method again, or 0 if an answer is
	 * awaited
	 */
	long advance(boolean waits) {
		if (this.polling) {
			return 0;
		}
		if (this.taken && this.poll != null) {
			judge(this.poll);
			this.poll = null;
		}
		if (this.passedOver) {
			withdraw();
			choose(this.locks.anySlotBut(this.number));
			this.pause.reset();
		}
		if (this.request != null && !this.taken) {
			return 0;
		}
		long paused = this.pause.leftNanos();
		if (paused > 0) {
			return paused;
		}
		if (!this.taken) {
			ask(waits);
		}
		poll();
		return 0;
	}

	/** Decides what to do about a slot that is taken. */
	private void judge(ReadWritePoll seen) {
		if (!seen.isLockFree() || !seen.isGateFree()) {
			stop(seen.refusal());
			if (this.request == null) {
				choose(this.locks.preferredSlot());
				this.suggested = this.number;
			}
			else if (seen.gateToken() > this.lastWriter) {
				this.lastWriter = seen.gateToken();
				this.writers++;
			}
		}
		else if (this.number > 0) {
			withdraw();
			this.group.delayedBy(ReadWritePoll.SLOTS_TAKEN);
			choose(0);
		}
		else {
			choose(seen.freeSlot(this.locks.preferredSlot()));
			if (this.number == 0) {
				stop(seen.refusal());
			}
		}
	}

	private void choose(int slot) {
		this.passedOver = false;
		this.writers = 0;
		this.lastWriter = 0;
		this.number = slot;
		this.taken = slot == 0;
	}

	private void ask(boolean waits) {
		this.locks.announceReader(this.group.lock());
		this.poll = null;
		QuorumRequest slot = new QuorumRequest(ReadWriteLockNames.readerSlot(this.group.lock(), this.number),
				this.group.leaseTime(), waits ? LeaseRequest.MAX_DURATION : Duration.ZERO, 0, 1, true);
		// An answer may come before the call returns
		this.request = () -> {
		};
		Runnable cancel = this.locks.acquisitions().acquire(slot, this::granted, this::failed, this);
		this.request = (this.request != null) ? cancel : null;
	}

	private void poll() {
		if (!this.polling && !this.over) {
			this.polling = true;
			ReadWritePoll.take(this.group.lock(), this.number == 0, this.locks, this::seen, this::notSeen);
		}
	}

	private void seen(ReadWritePoll seen) {
		this.polling = false;
		this.poll = seen;
		this.group.advanceSoon();
	}

	private void notSeen(AcquireResult failure) {
		this.polling = false;
		if (this.taken && !this.over) {
			stop(failure);
		}
		this.group.advanceSoon();
	}

	private void granted(QuorumLease lease) {
		this.request = null;
		this.over = true;
		if (this.number != this.suggested) {
			// The suggested slot is still preferred, unless it has lost a reader since
			this.locks.prefer(this.number);
		}
		this.group.slotTaken(lease, this.number);
	}

	private void failed(AcquireResult result) {
		this.request = null;
		this.taken = result instanceof AcquireResult.Contended;
		if (!this.taken) {
			stop(result);
		}
		this.group.advanceSoon();
	}

	@Override
	public void foundTaken(@Nullable HolderOrWaiter holder) {
		this.taken = true;
		this.passedOver = this.locks.rules().changesSlot(this.writers);
		this.group.advanceSoon();
	}

	@Override
	public void foundUnavailable(AcquireResult refusal, boolean overdue) {
		this.group.delayedBy(refusal);
	}

	private void stop(AcquireResult refusal) {
		this.pause.begin();
		this.group.stoppedBy(refusal);
	}

	/**
	 * Returns whether the poll that went out together with the granted request is still
	 * awaited.
	 */
	boolean awaitsFirstPoll() {
		return this.polling && !this.taken;
	}

	/**
	 * Returns the poll that went out together with the granted request, or {@code null}
	 * if it has failed or may still show the slot's previous holder.
	 */
	@Nullable ReadWritePoll firstPoll() {
		return (!this.taken && this.poll != null && this.poll.isLockFree()) ? this.poll : null;
	}

	/** Ends a search whose readers have all left. */
	void cancel() {
		this.over = true;
		withdraw();
	}

	private void withdraw() {
		Runnable cancel = this.request;
		this.request = null;
		if (cancel != null) {
			cancel.run();
		}
	}

}
