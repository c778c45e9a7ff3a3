package io.quorumlock.quorum.readwrite;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.LockName;
import io.quorumlock.internal.ReadWriteLockNames;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.AcquisitionStrategy;
import io.quorumlock.quorum.acquire.QuorumRequest;
import io.quorumlock.quorum.acquire.VotingRoundListener;
import io.quorumlock.quorum.lease.ParentLock;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.status.HolderOrWaiter;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Gets and keeps the grants that the writers of this instance need. It takes three steps:
 * <ol>
 * <li>It takes the gate, which lines up the writers of all instances and stops new
 * readers.
 * <li>It waits for all reader slots at once, and keeps each slot that it gets.
 * <li>It takes the lock itself, with a token above those of all slots.
 * </ol>
 * The lease of the lock itself goes to a {@code LockQueue}, like that of a plain lock. It
 * is held only while all slots are, and the gate and the slots are released with it.
 * <p>
 * A failure may be reported in the middle of the request for another slot. That request
 * is cancelled in a later task, or its release would overtake it and the slot would stay
 * taken. Only the engine thread uses this class, unless a method says otherwise.
 */
final class WriteLockAcquirer implements VotingRoundListener {

	private static final String READERS = "Readers hold the lock, and a writer has to wait for all of them";

	private static final String BUSY = "it is busy with other writers of this instance, of which at most "
			+ WriterThrottle.MAX_ASKING
			+ " ask at a time. Start fewer writers at once, or give them a longer wait time";

	private final QuorumRequest request;

	private final ReadWriteLocks locks;

	private final Consumer<QuorumLease> granted;

	private final Consumer<AcquireResult> failed;

	private final VotingRoundListener votingRounds;

	private final long startedAt;

	private final List<QuorumLease> slots = new ArrayList<>();

	/** Each task cancels a request for a part. */
	private final List<Runnable> requests = new ArrayList<>();

	private final ParentLock part = new Part();

	private @Nullable QuorumLease gate;

	/** The lease of the lock itself. */
	private @Nullable QuorumLease lease;

	/** Ends the wait for a turn in the {@link WriterThrottle}. */
	private Timers.@Nullable Timer timer;

	private int missingSlots;

	private boolean hasAskedForLock;

	/** Whether another request is known to wait for the gate or a slot. */
	private boolean contended;

	/** Whether the lease has been handed out. */
	private boolean begun;

	/** Whether the writer has failed or ended, so that it asks for nothing further. */
	private boolean over;

	/** Whether the caller no longer expects an outcome. Any thread may set it. */
	private volatile boolean cancelled;

	/** The writer that has taken over after a part was lost. */
	private @Nullable WriteLockAcquirer successor;

	WriteLockAcquirer(QuorumRequest request, ReadWriteLocks locks, Consumer<QuorumLease> granted,
			Consumer<AcquireResult> failed, VotingRoundListener votingRounds) {
		this.request = request;
		this.locks = locks;
		this.granted = granted;
		this.failed = failed;
		this.votingRounds = votingRounds;
		this.startedAt = locks.thread().nanos();
	}

	LockName lock() {
		return this.request.lock();
	}

	void start() {
		this.locks.announceWriter(this);
		if (this.locks.writerThrottle().enter(this)) {
			askForGate();
		}
		else {
			this.timer = this.locks.thread()
				.schedule(storeTimeoutNanos(), () -> fail(this.locks.finder().notAsked(BUSY)));
		}
	}

	/** Returns how long the writer may wait for its turn, as for a slow store. */
	private long storeTimeoutNanos() {
		QuorumSettings settings = this.locks.settings();
		Duration storeTimeout = this.request.waitTime().isZero() ? settings.storeTimeout() : this.request.waitTime();
		return Math.max(storeTimeout.toNanos(), settings.nodeTimeout().toNanos());
	}

	/** Returns whether the writer has used more than half of that time. */
	boolean isLate() {
		return this.locks.thread().nanos() - this.startedAt > storeTimeoutNanos() / 2;
	}

	boolean isOver() {
		return this.over;
	}

	void askForGate() {
		cancelTimer();
		ask(ReadWriteLockNames.gate(lock()), 0, 1, this::passedGate, this::fail);
	}

	private void cancelTimer() {
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

	@Override
	public void foundTaken(@Nullable HolderOrWaiter holder) {
		this.votingRounds.foundTaken(holder);
		this.locks.writerThrottle().leave(this);
	}

	@Override
	public void foundUnavailable(AcquireResult refusal, boolean overdue) {
		this.votingRounds.foundUnavailable(refusal, overdue);
		if (!overdue) {
			this.locks.writerThrottle().leave(this);
		}
	}

	private void passedGate(QuorumLease taken) {
		this.gate = keep(taken);
		List<LockName> needed = this.locks.rules().slotsOfWriter(lock());
		this.missingSlots = needed.size();
		needed.forEach((slot) -> ask(slot, taken.token(), 1, this::slotTaken, this::slotRefused));
		advance();
	}

	private void slotTaken(QuorumLease taken) {
		this.slots.add(keep(taken));
		this.missingSlots--;
		advance();
	}

	private void slotRefused(AcquireResult result) {
		fail((result instanceof AcquireResult.Contended refusal)
				? new AcquireResult.Contended(refusal.elapsed(), refusal.remaining(), refusal.holder(), READERS)
				: result);
	}

	private QuorumLease keep(QuorumLease taken) {
		taken.setParentLock(this.part);
		this.contended |= taken.contendedForNanos() >= 0;
		return taken;
	}

	private void advance() {
		ReadWriteRules rules = this.locks.rules();
		if (!this.hasAskedForLock && rules.mayAskForLock(this.missingSlots)) {
			this.hasAskedForLock = true;
			long above = this.slots.stream().mapToLong(QuorumLease::token).reduce(this.request.above(), Math::max);
			int tokens = this.contended ? this.locks.policy().tokens(true, true) : this.request.tokens();
			ask(rules.lockOfWriter(lock()), above, tokens, this::locked, this::fail);
		}
		else if (this.lease != null && !this.begun && !this.over && rules.mayWrite(this.missingSlots)) {
			begin(this.lease);
		}
	}

	private void locked(QuorumLease taken) {
		this.lease = taken;
		advance();
	}

	private void begin(QuorumLease whole) {
		List<QuorumLease> vital = this.locks.rules().vital(this.slots);
		// A slot whose deadline has passed reports its loss now, which restarts the
		// writer
		if (vital.stream().allMatch(QuorumLease::isHeld) && !this.over) {
			this.begun = true;
			this.requests.clear();
			whole.setParentLock(new Whole(vital));
			if (this.contended) {
				whole.markContended();
			}
			this.granted.accept(whole);
			this.locks.writerThrottle().leave(this);
		}
	}

	private void ask(LockName name, long above, int tokens, Consumer<QuorumLease> taken,
			Consumer<AcquireResult> missed) {
		if (!this.over) {
			this.requests.add(this.locks.acquisitions().acquire(requestFor(name, above, tokens), taken, missed, this));
		}
	}

	/** An expired wait time must not become zero, which would mean "no wait time". */
	private Duration waitLeft() {
		return this.request.waitTime().isZero() ? Duration.ZERO : Duration.ofNanos(Math.max(1, leftNanos()));
	}

	private long leftNanos() {
		return this.request.waitTime().toNanos() - (this.locks.thread().nanos() - this.startedAt);
	}

	private void fail(AcquireResult result) {
		giveUpAndThen(() -> this.failed.accept(result));
	}

	/** Returns a request that waits as this one does, for the time that is left. */
	private QuorumRequest requestFor(LockName name, long above, int tokens) {
		return new QuorumRequest(name, this.request.leaseTime(), waitLeft(), above, tokens, this.request.waiting(),
				AcquisitionStrategy.EXACT);
	}

	/** Begins again if there is time left, because the gate or a slot has been lost. */
	private void restart() {
		giveUpAndThen(() -> {
			if (leftNanos() <= 0) {
				this.failed.accept(this.locks.finder().timedOut());
				return;
			}
			this.successor = new WriteLockAcquirer(requestFor(lock(), this.request.above(), this.request.tokens()),
					this.locks, this.granted, this.failed, this.votingRounds);
			this.successor.start();
		});
	}

	private void giveUpAndThen(Runnable next) {
		if (!this.over) {
			this.over = true;
			Runnable task = () -> {
				giveBack();
				if (!this.cancelled) {
					next.run();
				}
			};
			if (!this.locks.thread().timers().later(task)) {
				task.run();
			}
		}
	}

	/**
	 * Gives up, unless the lease has been handed out. Any thread may call this method.
	 */
	void cancel() {
		this.cancelled = true;
		this.locks.thread().timers().later(this::abandon);
	}

	/** Gives up at once, unless the lease has been handed out. */
	void abandon() {
		this.cancelled = true;
		if (this.successor != null) {
			this.successor.abandon();
		}
		if (!this.begun) {
			giveBack();
		}
	}

	/**
	 * Releases the gate after the slots. Otherwise, the next writer could ask for a slot
	 * before all nodes have passed it on to the readers that wait for it.
	 */
	private void giveBack() {
		this.over = true;
		this.locks.retire(this);
		List<Runnable> open = List.copyOf(this.requests);
		this.requests.clear();
		open.forEach(Runnable::run);
		this.locks.rules().toRelease(this.slots, this.begun).forEach((slot) -> slot.release(0));
		if (this.gate != null) {
			this.gate.release(0);
		}
		if (this.lease != null && !this.begun) {
			this.lease.release(0);
		}
		cancelTimer();
		this.locks.writerThrottle().leave(this);
	}

	/** Limits the hand-offs between writers, because another request waits. */
	void wanted() {
		this.contended = true;
		if (this.begun && this.lease != null) {
			this.lease.notifyHolder();
		}
	}

	private void partEnded(QuorumLease ended) {
		QuorumLease whole = this.lease;
		if (!this.begun) {
			restart();
		}
		else if (whole != null && !this.over && this.locks.rules().vital(this.slots).contains(ended)) {
			whole.isHeldWith(ended);
		}
	}

	/** The parent of the gate and of each slot. */
	private final class Part implements ParentLock {

		@Override
		public void ended(QuorumLease ended) {
			WriteLockAcquirer.this.locks.thread().run(() -> partEnded(ended));
		}

		@Override
		public void wanted() {
			WriteLockAcquirer.this.wanted();
		}

	}

	/** The parent of the lock itself. */
	private final class Whole implements ParentLock {

		private final List<QuorumLease> vital;

		Whole(List<QuorumLease> vital) {
			this.vital = vital;
		}

		@Override
		public List<QuorumLease> readerSlots() {
			return this.vital;
		}

		/**
		 * Releases the parts ahead of the lock itself, so that all of them are free when
		 * the nodes have confirmed the writer's release.
		 */
		@Override
		public void ended(QuorumLease ended) {
			WriteLockAcquirer.this.locks.thread().run(WriteLockAcquirer.this::giveBack);
		}

	}

}
