package io.quorumlock.quorum.readwrite;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.EndHandler;
import io.quorumlock.quorum.lease.ParentLock;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.queue.QueuedCaller;

/**
 * A reader slot that this instance holds, with the readers that share it. While the slot
 * is <em>open</em>, a reader joins and leaves on its own thread, without asking the nodes
 * or the engine thread. The {@link ReaderGroup} decides when to open, close and release
 * the slot.
 * <p>
 * This class is thread-safe. It calls neither leases nor callers while it holds its
 * monitor, because they may run listeners.
 */
final class ReaderSlot implements ParentLock, EndHandler {

	private final QuorumLease lease;

	private final int number;

	private final ReaderGroup group;

	private final ReadWriteLocks locks;

	/** The readers in the order of their arrival, each with its retain time. */
	private final Map<CallerLease, Long> readers = new LinkedHashMap<>();

	/** The readers that left last. They wait for the decision to release the slot. */
	private final List<CallerLease> leaving = new ArrayList<>();

	private long openUntil;

	/** Until when the empty slot is retained, as long as it is open. */
	private long keptUntil;

	/** Whether the group has set a timer for the end of the retention. */
	private boolean hasTimer;

	/** Whether the group has been asked to keep the slot open with another poll. */
	private boolean refreshing;

	private boolean used;

	private boolean left;

	ReaderSlot(QuorumLease lease, int number, ReaderGroup group, ReadWriteLocks locks) {
		this.lease = lease;
		this.number = number;
		this.group = group;
		this.locks = locks;
		this.openUntil = now();
		this.keptUntil = this.openUntil;
	}

	QuorumLease lease() {
		return this.lease;
	}

	/** Returns whether the slot has ever had a reader. */
	synchronized boolean isUsed() {
		return this.used;
	}

	synchronized boolean isOpen() {
		return this.openUntil - now() > 0;
	}

	synchronized void openUntil(long nanos) {
		this.openUntil = nanos;
		this.refreshing = false;
	}

	void close() {
		openUntil(now());
	}

	/** Makes a caller a reader if the slot is open, and returns whether that is so. */
	boolean join(QueuedCaller caller) {
		if (!this.lease.isHeld()) {
			return false;
		}
		try {
			return joinIfOpen(caller);
		}
		catch (Error ex) {
			this.locks.thread().breakdown().report(ex);
			throw ex;
		}
	}

	private boolean joinIfOpen(QueuedCaller caller) {
		CallerLease reader;
		boolean refresh;
		synchronized (this) {
			long open = this.openUntil - now();
			if (this.left || open <= 0 || !caller.take()) {
				return false;
			}
			reader = add(caller);
			refresh = !this.refreshing && open < this.locks.rules().openNanos() / 2;
			this.refreshing |= refresh;
		}
		begin(reader, caller);
		if (refresh) {
			this.locks.thread().run(() -> this.group.refresh(this));
		}
		return true;
	}

	/** Makes a caller a reader, whose wait has been ended. Engine thread only. */
	void admit(QueuedCaller caller) {
		CallerLease reader;
		synchronized (this) {
			reader = add(caller);
		}
		begin(reader, caller);
	}

	private CallerLease add(QueuedCaller caller) {
		CallerLease reader = new CallerLease(this.lease, this.lease.token(), caller.request(), this, caller.holder());
		if (this.used) {
			reader.markJoined();
		}
		this.used = true;
		this.readers.put(reader, caller.retainNanos());
		return reader;
	}

	private static void begin(CallerLease reader, QueuedCaller caller) {
		caller.tell(new AcquireResult.Acquired(reader));
		// Reports a loss that another thread noticed just before the reader was added
		reader.isHeld();
	}

	@Override
	public void ended(CallerLease reader) {
		remove(reader, true);
	}

	@Override
	public void lost(CallerLease reader) {
		// The reader's transaction may still be open. At the fence, the next holder of
		// this slot would have to wait for it, even if that is another reader.
		this.locks.thread().run(() -> this.locks.avoid(this.number));
		remove(reader, false);
		this.locks.rules().readerLost(this.lease);
	}

	private void remove(CallerLease reader, boolean mayRetain) {
		boolean isLast;
		boolean isNews;
		synchronized (this) {
			Long retain = this.readers.remove(reader);
			if (retain != null && retain > 0 && mayRetain && now() + retain - this.keptUntil > 0) {
				this.keptUntil = now() + retain;
			}
			isLast = retain != null && !this.left && this.locks.rules().mayLeave(this.readers.size())
					&& !(this.hasTimer && retainedNanos() > 0);
			isNews = isLast && this.leaving.isEmpty();
			if (isLast) {
				this.leaving.add(reader);
			}
		}
		if (!isLast) {
			reader.confirmReleased();
		}
		else if (isNews && !this.group.advanceSoon()) {
			stay();
		}
	}

	private long retainedNanos() {
		return Math.min(this.keptUntil - now(), this.openUntil - now());
	}

	/**
	 * Returns how long the slot is still retained without a reader, which is zero or
	 * negative if it is not. The group must check the slot again after that time.
	 */
	synchronized long checkRetention() {
		long nanos = retainedNanos();
		this.hasTimer = nanos > 0;
		return nanos;
	}

	/** Lets the readers that have left return, because the slot is not released now. */
	void stay() {
		List<CallerLease> gone;
		synchronized (this) {
			gone = List.copyOf(this.leaving);
			this.leaving.clear();
		}
		gone.forEach(CallerLease::confirmReleased);
	}

	/**
	 * Releases the slot unless it has a reader, and returns whether it did. The readers
	 * that left last return when the nodes have confirmed the release.
	 */
	boolean leaveIfEmpty() {
		boolean empty;
		synchronized (this) {
			empty = this.locks.rules().mayLeave(this.readers.size());
			this.left = empty;
		}
		if (empty) {
			this.lease.release(0);
		}
		else {
			stay();
		}
		return empty;
	}

	@Override
	public synchronized List<CallerLease> readers() {
		return Stream.concat(this.readers.keySet().stream(), this.leaving.stream()).toList();
	}

	@Override
	public void ended(QuorumLease ended) {
		this.group.advanceSoon();
	}

	@Override
	public void wanted() {
		this.lease.markContended();
		this.group.wanted(this);
	}

	@Override
	public void contended(QuorumLease contended) {
		// The slot hears of a waiting request as the parent lock, not through each reader
	}

	private long now() {
		return this.locks.thread().nanos();
	}

}
