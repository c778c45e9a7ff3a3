package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.quorumlock.LockName;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.spring.boot.BootLine;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.scheduler.CallReason;
import io.quorumlock.spring.scheduler.TaskSlot;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches one job in the store, and hands a call to Spring's scheduler when the job is
 * due and no instance runs it. This is how missed runs are caught up, and how the run of
 * a dead instance is taken over. The watch never waits on the scheduler's threads, and
 * keeps the job's status fresh. Thread-safe.
 */
final class JobWatch {

	private static final Logger logger = LoggerFactory.getLogger(JobWatch.class);

	/** The interval while nothing is expected. */
	private static final Duration IDLE = Duration.ofSeconds(15);

	/** The interval for a job that is due elsewhere, or whose rounds others may open. */
	private static final Duration ATTENTIVE = Duration.ofSeconds(3);

	/** The interval while this instance waits for a call, a resume or the store. */
	private static final Duration WAITING = Duration.ofSeconds(1);

	private static final Duration FIRST_RETRY = Duration.ofMillis(50);

	/** How long the watch waits for a lock that is taken before it looks again. */
	private static final Duration LOCK_WAIT = Duration.ofSeconds(2);

	private final JobState job;

	private final JobHost host;

	private final JobObserver observer;

	private final JobCopier copier;

	private final LookTimer timer;

	private volatile Rounds rounds = Rounds.NONE;

	/** The slot of a job that was registered in code. */
	private volatile @Nullable TaskSlot slotInCode;

	/** Whether a call has come in vain since the job was last seen not to be due. */
	private boolean refused;

	/** Whether a call has been handed over and has not ended. */
	private boolean calling;

	/** Whether the last call that was handed over never reached the lock. */
	private boolean unanswered;

	/** The runs that were known when that call was handed over. */
	private RunHistory historyAtCall = RunHistory.EMPTY;

	private Duration retry = FIRST_RETRY;

	/** Whether an operator has asked for a run while the application was stopped. */
	private boolean requested;

	JobWatch(JobState job, JobHost host) {
		this.job = job;
		this.host = host;
		this.observer = new JobObserver(host.store());
		this.copier = new JobCopier(job, host);
		this.timer = new LookTimer(host.time(), this::look);
	}

	JobState job() {
		return this.job;
	}

	void watch(Rounds joined) {
		this.rounds = joined;
	}

	void calledFrom(@Nullable TaskSlot slot) {
		this.slotInCode = slot;
	}

	/** Returns the job's schedule in Spring, or {@code null} if it has none here. */
	@Nullable TaskSlot slot() {
		BeanMethod method = this.job.method();
		if (method != null) {
			return this.host.tap().slot(method.bean(), method.method()).orElse(null);
		}
		TaskSlot slot = this.slotInCode;
		return (slot != null && slot.isRepeating()) ? slot : null;
	}

	JobStatus status() {
		// A bean that is lazy, or whose scope was refreshed, has no slot but is expected
		boolean isExpected = this.job.method() != null && BootLine.isScheduling(this.host.beans());
		return this.observer.status(this.job, slot(), isExpected);
	}

	/** Returns the status with what the store has now, as far as it answers. */
	CompletableFuture<JobStatus> readStatus() {
		return this.observer.refresh(this.job).handle((done, failure) -> status());
	}

	/** Begins to watch, unless that has been done. */
	void begin() {
		if (!this.timer.start()) {
			return;
		}
		synchronized (this) {
			// Without a lock to look at, only a call can tell whether a run was missed
			this.refused |= isBlind();
		}
		lookSoon();
	}

	private boolean isBlind() {
		return !this.host.store().canBeQueried() || this.job.lock(this.job.keys().id()) == null;
	}

	void lookSoon() {
		this.timer.lookIn(Duration.ZERO);
	}

	/** Notes that a call could not tell whether the job is due, or came too early. */
	void refused() {
		Duration pause;
		synchronized (this) {
			this.refused = true;
			this.unanswered = false;
			pause = this.retry;
			this.retry = shorter(pause.multipliedBy(2), WAITING);
		}
		this.timer.lookIn(pause);
	}

	/** Notes that a call has decided whether the job is due. */
	void decided() {
		synchronized (this) {
			this.refused = false;
			this.unanswered = false;
			this.retry = FIRST_RETRY;
		}
		plan();
	}

	/** Sets the timer by what is known, without asking the store. */
	void plan() {
		this.timer.lookIn(untilNextLook(this.job.timing(this.job.view()), false));
	}

	/** Hands an operator's run to the scheduler, from a thread of ours. */
	void requestRun() {
		this.host.time().schedule(Duration.ZERO, () -> {
			synchronized (this) {
				this.requested = this.host.isStopped();
				if (this.requested) {
					return;
				}
			}
			TaskSlot slot = slot();
			BeanMethod method = this.job.method();
			if (slot == null && method != null) {
				slot = this.host.withoutScheduler(this.job, method);
			}
			if (slot == null || !slot.call(CallReason.OPERATOR, this::plan)) {
				logger.atInfo()
					.addKeyValue("job", this.job.name())
					.log("Job {} does not run now, because Spring no longer schedules it", this.job.name());
			}
		});
	}

	/** Continues after the application was stopped. */
	void restart() {
		boolean again;
		synchronized (this) {
			again = this.requested;
		}
		if (again) {
			requestRun();
		}
		lookSoon();
	}

	void close() {
		this.timer.close();
	}

	/** Looks at the store, and returns the time until the next look. */
	private CompletableFuture<Duration> look() {
		if (this.host.isEnding()) {
			return CompletableFuture.completedFuture(IDLE);
		}
		// The scheduler's decorator must not run on a thread of the store
		Executor ownThread = (task) -> this.host.time().schedule(Duration.ZERO, task);
		return CompletableFuture.completedFuture(null)
			.thenCompose((begun) -> refresh())
			.thenCompose((done) -> this.copier.copyIfNeeded())
			.thenCompose((done) -> isWanted() ? awaitLock() : CompletableFuture.completedFuture(false))
			.thenApplyAsync(this::act, ownThread)
			.exceptionally((failure) -> {
				logger.debug("Job {} could not be read from the store", this.job.name(), failure);
				return WAITING;
			});
	}

	private CompletableFuture<?> refresh() {
		return CompletableFuture.allOf(this.observer.refresh(this.job),
				(slot() != null) ? this.job.reassert() : CompletableFuture.completedFuture(null));
	}

	/**
	 * Completes with whether the lock is free. If it is taken, this waits for its turn
	 * and gives the lock back, because a lock that is much in use, or that an instance
	 * retains, is never seen to be free.
	 */
	private CompletableFuture<Boolean> awaitLock() {
		JobStore store = this.host.store();
		LockName lock = this.job.lock(this.job.keys().id());
		if (lock == null || isBlind() || this.job.hasItems() || this.job.declared().role() != null) {
			return CompletableFuture.completedFuture(true);
		}
		return store.isFree(lock)
			.thenCompose((isFree) -> isFree ? CompletableFuture.completedFuture(true)
					: store.tryLock(lock, LOCK_WAIT)
						.thenCompose((found) -> found
							.map((lease) -> lease.release().thenCompose((done) -> refresh()).thenApply((done) -> true))
							.orElseGet(() -> CompletableFuture.completedFuture(false))));
	}

	/** Hands a call over if one is needed, and returns the time until the next look. */
	private Duration act(boolean isLockFree) {
		this.rounds.proceed();
		if (isWanted()) {
			if (isLockFree) {
				call();
			}
			return isLockFree ? WAITING : FIRST_RETRY;
		}
		JobTiming timing = this.job.timing(this.job.view());
		Instant next = timing.next();
		boolean isEarly;
		synchronized (this) {
			isEarly = this.refused && next != null && next.isBefore(timing.now().plus(Schedule.TOLERANCE));
			this.refused = isEarly || (this.refused && isBlind());
		}
		return untilNextLook(timing, isEarly);
	}

	/** Whether this instance should call the method, provided that its lock is free. */
	private boolean isWanted() {
		TaskSlot slot = slot();
		String role = this.job.declared().role();
		Instant now = this.host.time().now();
		if (slot == null || slot.timing().notBefore().isAfter(now) || this.host.isStopped() || this.job.isBusy()
				|| this.job.pauses().current() != null || (role != null && !this.host.leadership(role).isLeader())) {
			return false;
		}
		JobView view = this.job.view();
		boolean isRefused;
		synchronized (this) {
			// Other advice may skip the method, and must not be asked again and again
			if (this.calling || (this.unanswered && this.historyAtCall.equals(view.history()))) {
				return false;
			}
			isRefused = this.refused;
		}
		if (isRefused && isBlind() && this.job.job().onMissed() == OnMissed.RUN) {
			return true;
		}
		Instant at = this.job.timing(this.job.hasItems() ? view : view.settled()).callAt(isRefused);
		Instant ready = slot.timing().notBefore().plus(isRefused ? Duration.ZERO : Schedule.TOLERANCE);
		return (at != null && !at.isAfter(now) && !ready.isAfter(now)) || this.rounds.isToBeJoined(view);
	}

	private void call() {
		TaskSlot slot = slot();
		RunHistory history = this.job.view().history();
		synchronized (this) {
			this.calling = true;
			this.unanswered = true;
			this.historyAtCall = history;
		}
		if (slot == null || !slot.call(CallReason.CATCH_UP, this::called)) {
			synchronized (this) {
				this.unanswered = false;
			}
			called();
		}
	}

	private synchronized void called() {
		this.calling = false;
	}

	private Duration untilNextLook(JobTiming timing, boolean isEarly) {
		boolean isPaused = this.job.pauses().current() != null;
		if (isPaused || this.rounds.hasItems()) {
			return untilDue(timing, isEarly, WAITING);
		}
		return untilDue(timing, isEarly, this.job.hasItems() ? ATTENTIVE : IDLE);
	}

	private Duration untilDue(JobTiming timing, boolean isEarly, Duration longest) {
		Instant next = timing.next();
		Instant at = timing.callAt(isEarly);
		if (at == null && next != null) {
			at = next.plus(ATTENTIVE);
		}
		if (at == null) {
			return longest;
		}
		Duration left = Duration.between(timing.now(), at);
		if (left.compareTo(Duration.ZERO) <= 0) {
			// It is due, but this instance cannot call it now
			left = this.job.isBusy() ? longest : ATTENTIVE;
		}
		return shorter(left, longest);
	}

	private static Duration shorter(Duration one, Duration other) {
		return (one.compareTo(other) <= 0) ? one : other;
	}

	/** The part that this instance takes in the rounds of a job with items. */
	interface Rounds {

		Rounds NONE = new Rounds() {
		};

		/** Whether the latest round is open, and this instance has not taken part. */
		default boolean isToBeJoined(JobView view) {
			return false;
		}

		/** Whether items are queued or running. */
		default boolean hasItems() {
			return false;
		}

		/** Continues with queued items if the job is not paused. */
		default void proceed() {
		}

	}

}
