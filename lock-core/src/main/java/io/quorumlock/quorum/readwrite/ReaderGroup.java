package io.quorumlock.quorum.readwrite;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.queue.QueuedCaller;
import io.quorumlock.quorum.queue.SearchingCallers;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * The readers of one lock on this instance, who hold one {@link ReaderSlot} together. The
 * slot alone keeps writers out. The group also polls the gate and the lock itself, to
 * make way for a writer and to notice a plain holder.
 *
 * <pre>
 * State      Fields                     Next state
 * searching  search, no slot            new, or retired if all readers have left
 * new        slot that is not used yet  open, closed, or searching if it makes way
 * open       slot that is open          closed, or retired after the last reader
 * closed     slot that is not open      open, or searching after the last reader
 * </pre>
 * <p>
 * Events only update the fields. {@link #advance()} draws the conclusions in a task of
 * its own, because an event may arrive in the middle of a request. Only the engine thread
 * uses this class, unless a method says otherwise.
 */
final class ReaderGroup {

	/**
	 * How long a group without readers remembers the writer for which it has made way.
	 */
	private static final long MEMORY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private final LockName lock;

	private final Duration leaseTime;

	private final ReadWriteLocks locks;

	private final EngineThread thread;

	private final SearchingCallers callers;

	private final ReaderBackoff pause;

	private final AtomicBoolean advancing = new AtomicBoolean();

	private volatile @Nullable ReaderSlot slot;

	private volatile int waiting;

	/** The search for a slot. It stays until its first poll has been used. */
	private @Nullable ReaderSlotSearch search;

	/** Why the waiting readers cannot enter, or {@code null} if that is not known. */
	private @Nullable AcquireResult obstacle;

	/** Whether the readers without a wait time have their answer in the obstacle. */
	private boolean stopped;

	/** The poll whose answer is awaited. An answer to any other poll is ignored. */
	private @Nullable Object polling;

	/** Whether the slot is to be released as soon as it has no reader. */
	private boolean makingWay;

	/** The gate's token of the writer for which the readers make way, or else 0. */
	private long lastWriter;

	/** Until when the group stays without readers, to remember {@link #lastWriter}. */
	private long rememberUntil;

	private Timers.@Nullable Timer timer;

	private boolean closed;

	ReaderGroup(LockName lock, Duration leaseTime, ReadWriteLocks locks) {
		this.lock = lock;
		this.leaseTime = leaseTime;
		this.locks = locks;
		this.thread = locks.thread();
		this.callers = new SearchingCallers(this.thread, locks.policy(), locks.settings(), this::expired);
		this.pause = new ReaderBackoff(this.thread, locks.settings());
		this.rememberUntil = this.thread.nanos();
	}

	LockName lock() {
		return this.lock;
	}

	Duration leaseTime() {
		return this.leaseTime;
	}

	/** Lets a caller join the slot if it is open. Any thread may call this method. */
	boolean join(QueuedCaller caller) {
		ReaderSlot held = this.slot;
		return held != null && held.join(caller);
	}

	void enter(QueuedCaller caller) {
		if (join(caller)) {
			return;
		}
		if (this.callers.size() == 0) {
			// Only a search that still goes on has kept the former obstacle up to date
			this.obstacle = (this.search != null) ? this.obstacle : null;
			this.stopped = false;
			this.pause.reset();
		}
		this.callers.add(caller);
		advanceSoon();
	}

	void removeThoseWhoLeft() {
		this.callers.removeThoseWhoLeft();
		advanceSoon();
	}

	private void expired(List<QueuedCaller> overdue) {
		overdue.forEach(this::refuse);
		advanceSoon();
	}

	/**
	 * Has the engine thread take the next step. Any thread may call this method.
	 * @return {@code false} if the engine thread has ended
	 */
	boolean advanceSoon() {
		if (this.advancing.getAndSet(true) || this.thread.timers().later(this::advance)) {
			return true;
		}
		this.advancing.set(false);
		return false;
	}

	private void advance() {
		this.advancing.set(false);
		wakeIn(0);
		ReaderSlot held = this.slot;
		if (held != null) {
			advance(held);
		}
		if (this.slot == null) {
			searchOrRetire();
		}
		if (this.stopped) {
			this.callers.removePassing(0, (caller) -> true).forEach(this::refuse);
			if (this.callers.size() == 0) {
				this.stopped = false;
				advanceSoon();
			}
		}
		this.waiting = this.callers.size();
	}

	private void advance(ReaderSlot held) {
		ReaderSlotSearch finished = this.search;
		if (finished != null && !finished.awaitsFirstPoll()) {
			this.search = null;
			ReadWritePoll first = finished.firstPoll();
			if (first != null && this.thread.nanos() - first.sentAt() < this.locks.rules().openNanos()) {
				judge(held, first);
			}
		}
		boolean good = held.lease().isHeld();
		if (good && held.isOpen()) {
			admitAll(held);
		}
		boolean wanted = this.callers.size() > 0;
		long retained = (good && !this.closed) ? held.checkRetention() : 0;
		if (retained > 0 || (good && wanted && !this.makingWay)) {
			held.stay();
			wakeIn(retained);
		}
		else if (held.leaveIfEmpty() || !good) {
			left(held);
			return;
		}
		if (wanted && this.search == null && this.polling == null) {
			if (this.pause.leftNanos() > 0) {
				wakeIn(this.pause.leftNanos());
			}
			else {
				poll(held);
			}
		}
	}

	private void left(ReaderSlot held) {
		if (held.isUsed()) {
			// The stopped readers line up behind the writer at once
			this.pause.reset();
		}
		this.slot = null;
		this.search = null;
		this.polling = null;
		this.makingWay = false;
	}

	private void searchOrRetire() {
		if (this.callers.size() == 0) {
			if (this.search != null) {
				this.search.cancel();
				this.search = null;
			}
			this.callers.removeAll();
			long remembers = this.rememberUntil - this.thread.nanos();
			if (remembers > 0 && !this.closed) {
				wakeIn(remembers);
			}
			else {
				this.locks.retire(this);
			}
		}
		else if (this.search == null && this.pause.leftNanos() > 0) {
			wakeIn(this.pause.leftNanos());
		}
		else {
			ReaderSlotSearch current = (this.search != null) ? this.search : new ReaderSlotSearch(this, this.locks);
			this.search = current;
			wakeIn(current.advance(this.callers.firstWaiting() != null));
		}
	}

	void slotTaken(QuorumLease lease, int number) {
		ReaderSlot held = new ReaderSlot(lease, number, this, this.locks);
		lease.setParentLock(held);
		this.slot = held;
		this.stopped = false;
		advanceSoon();
	}

	/** Keeps a busy slot open, by polling again before the last poll has run out. */
	void refresh(ReaderSlot held) {
		if (held == this.slot && this.polling == null) {
			poll(held);
		}
	}

	private void poll(ReaderSlot held) {
		Object poll = new Object();
		this.polling = poll;
		ReadWritePoll.take(this.lock, false, this.locks, (seen) -> answered(poll, () -> judge(held, seen)),
				(failure) -> answered(poll, () -> pauseFor(failure)));
	}

	private void answered(Object poll, Runnable conclusion) {
		if (this.polling == poll) {
			this.polling = null;
			conclusion.run();
			advanceSoon();
		}
	}

	private void judge(ReaderSlot held, ReadWritePoll poll) {
		ReadWriteRules rules = this.locks.rules();
		boolean writer = rules.seesWriter(poll);
		boolean holder = rules.seesHolder(poll);
		boolean hasTurn = !writer || hasTurnBefore(poll, held);
		boolean enters = hasTurn && !holder && held.lease().isHeld();
		// The first poll may have passed the gate before a request that waits by now
		boolean isAwaited = writer || (!held.isUsed() && held.lease().contendedForNanos() >= 0);
		this.makingWay = isAwaited && (enters || !hasTurn);
		if (!writer) {
			this.lastWriter = 0;
		}
		else if (this.makingWay && poll.gateToken() != 0) {
			this.lastWriter = poll.gateToken();
			this.rememberUntil = this.thread.nanos() + MEMORY_NANOS;
		}
		held.openUntil(poll.sentAt() + ((enters && !isAwaited) ? rules.openNanos() : 0));
		if (enters) {
			this.obstacle = null;
			this.stopped = false;
			this.pause.reset();
			admitAll(held);
		}
		else {
			pauseFor((writer || holder) ? poll.refusal() : this.locks.finder().timedOut());
		}
	}

	/** Returns whether the waiting readers come before the writer at the gate. */
	private boolean hasTurnBefore(ReadWritePoll poll, ReaderSlot held) {
		ReadWriteRules rules = this.locks.rules();
		if (held.isUsed()) {
			return rules.hasGivenUp(poll.gateToken(), this.lastWriter);
		}
		// A writer releases the lock itself last. While that is taken, the gate may still
		// be that of the previous writer.
		return rules.seesHolder(poll) || rules.overtakes(poll.gateToken(), this.lastWriter);
	}

	private void admitAll(ReaderSlot held) {
		for (QueuedCaller next = this.callers.takeFirst(); next != null; next = this.callers.takeFirst()) {
			held.admit(next);
		}
	}

	private void pauseFor(AcquireResult refusal) {
		this.pause.begin();
		stoppedBy(refusal);
	}

	/** Notes what keeps the readers out, and gives up for those without a wait time. */
	void stoppedBy(AcquireResult refusal) {
		this.obstacle = refusal;
		this.stopped = true;
	}

	/** Notes the answer for the readers whose time runs out while the search goes on. */
	void delayedBy(AcquireResult refusal) {
		this.obstacle = refusal;
	}

	private void refuse(QueuedCaller caller) {
		caller.refuse((this.obstacle != null) ? this.obstacle : this.locks.finder().timedOut());
	}

	/**
	 * Stops new readers, because a request waits for the slot. It is usually a writer.
	 */
	void wanted(ReaderSlot held) {
		if (held == this.slot && held.isUsed()) {
			held.close();
			// A poll that is under way may have passed the gate before the writer
			this.polling = null;
			this.makingWay = true;
			advanceSoon();
		}
	}

	/** Releases a slot that is only retained, because a writer of this instance asks. */
	void endRetention() {
		ReaderSlot held = this.slot;
		if (held != null && held.isUsed() && held.leaveIfEmpty()) {
			left(held);
			advanceSoon();
		}
	}

	private void wakeIn(long nanos) {
		if (this.timer != null) {
			this.timer.cancel();
		}
		this.timer = (nanos > 0) ? this.thread.schedule(nanos, this::advance) : null;
	}

	/**
	 * Returns the leases of the readers, oldest first. Any thread may call this method.
	 */
	Stream<CallerLease> readers() {
		ReaderSlot held = this.slot;
		return (held != null) ? held.readers().stream().filter(CallerLease::isLive) : Stream.empty();
	}

	/** Returns how many readers wait. Any thread may call this method. */
	int waiting() {
		return this.waiting;
	}

	/** Refuses the readers that wait. Those that hold the slot keep it. */
	void close() {
		this.closed = true;
		ReaderSlot held = this.slot;
		if (held != null) {
			held.close();
		}
		this.polling = null;
		this.callers.removeAll().forEach((caller) -> caller.refuse(new AcquireResult.Closed()));
		advance();
	}

}
