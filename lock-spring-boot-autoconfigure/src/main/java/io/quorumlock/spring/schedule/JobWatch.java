package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.micrometer.core.instrument.Timer;
import io.quorumlock.Claim;
import io.quorumlock.LockName;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.scheduler.CallReason;
import io.quorumlock.spring.scheduler.TaskSlot;
import io.quorumlock.time.Timers;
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

	/** The interval while this instance waits for a holder, a resume or the store. */
	private static final Duration WAITING = Duration.ofSeconds(1);

	private static final Duration FIRST_RETRY = Duration.ofMillis(50);

	private static final Duration REASSERT_INTERVAL = Duration.ofMinutes(5);

	private final JobState job;

	private final JobHost host;

	private final JobObserver observer;

	private volatile Rounds rounds = Rounds.NONE;

	/** The slot of a job that was registered in code. */
	private volatile @Nullable TaskSlot slotInCode;

	private Timers.@Nullable Timer timer;

	/** When the timer fires. */
	private long lookAt;

	private boolean begun;

	private boolean closed;

	/** Whether a look is under way, and how soon after it somebody wants the next. */
	private boolean looking;

	private @Nullable Duration wanted;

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

	/** Only one look at a time uses this field and the following ones. */
	private @Nullable Claim holder;

	private long refreshedAt;

	/** Whether the look has read more than the holder. */
	private boolean refreshed;

	private long reassertedAt;

	private boolean spread;

	JobWatch(JobState job, JobHost host) {
		this.job = job;
		this.host = host;
		this.observer = new JobObserver(host.store());
		this.reassertedAt = host.time().nanos();
	}

	JobState job() {
		return this.job;
	}

	void watch(Rounds joined) {
		this.rounds = joined;
	}

	void calledFrom(TaskSlot slot) {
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
		return this.observer.status(this.job, slot());
	}

	/** Returns the status with what the store has now, as far as it answers. */
	CompletableFuture<JobStatus> readStatus() {
		return this.observer.refresh(this.job).handle((done, failure) -> status());
	}

	/** Begins to watch, unless that has been done. */
	void begin() {
		synchronized (this) {
			if (this.begun) {
				return;
			}
			this.begun = true;
			// Without a lock to look at, only a call can tell whether a run was missed
			this.refused |= isBlind();
		}
		lookSoon();
	}

	private boolean isBlind() {
		return !this.host.store().canBeQueried() || this.job.lock(this.job.keys().id()) == null;
	}

	void lookSoon() {
		lookIn(Duration.ZERO);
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
		lookIn(pause);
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
		lookIn(untilNextLook(this.job.timing(this.job.view()), false));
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

	synchronized void close() {
		this.closed = true;
		if (this.timer != null) {
			this.timer.cancel();
		}
	}

	private synchronized void lookIn(Duration delay) {
		if (!this.begun || this.closed) {
			return;
		}
		if (this.looking) {
			this.wanted = (this.wanted != null) ? shorter(this.wanted, delay) : delay;
			return;
		}
		long at = this.host.time().nanos() + delay.toNanos();
		if (this.timer != null) {
			if (this.lookAt - at <= 0) {
				return;
			}
			this.timer.cancel();
		}
		this.lookAt = at;
		this.timer = this.host.time().schedule(delay, this::look);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void look() {
		synchronized (this) {
			if (this.looking || this.closed || this.host.isEnding()) {
				return;
			}
			this.looking = true;
			this.timer = null;
		}
		Claim former = this.holder;
		// The scheduler's decorator must not run on a thread of the store
		JobStore.attempt(() -> read(former))
			.whenComplete((done, failure) -> this.host.time().schedule(Duration.ZERO, () -> end(former, failure)));
	}

	/** While the same holder has the lock, there is nothing else to ask often. */
	private CompletableFuture<?> read(@Nullable Claim former) {
		long now = this.host.time().nanos();
		Duration interval = this.job.view().history().isRunning() ? IDLE : ATTENTIVE;
		boolean isFresh = former != null && now - this.refreshedAt < interval.toNanos();
		this.refreshed = false;
		return (isFresh ? readHolder() : CompletableFuture.completedFuture(null)).thenCompose((asked) -> {
			if (isFresh && Objects.equals(former, this.holder)) {
				return CompletableFuture.completedFuture(null);
			}
			this.holder = null;
			this.refreshedAt = now;
			this.refreshed = true;
			return CompletableFuture.allOf(this.observer.refresh(this.job), register(now))
				.thenCompose((done) -> copy())
				.thenCompose((done) -> isWanted() ? readHolder() : CompletableFuture.completedFuture(null));
		});
	}

	private CompletableFuture<?> register(long now) {
		if (slot() == null) {
			return CompletableFuture.completedFuture(null);
		}
		if (now - this.reassertedAt < REASSERT_INTERVAL.toNanos()) {
			return this.job.register();
		}
		this.reassertedAt = now;
		return this.job.reassert();
	}

	private CompletableFuture<?> copy() {
		JobCopier copier = new JobCopier(this.host);
		if (!this.spread && this.host.store().hasSeveralNodes()) {
			return copier.spread(this.job).thenCompose((done) -> {
				this.spread = true;
				this.job.setUncopied(!this.job.view().isEmpty());
				return copy();
			});
		}
		return !this.job.isUncopied() ? CompletableFuture.completedFuture(null)
				: copier.copy(this.job).handle((isCopied, failure) -> {
					this.job.setUncopied(failure != null || !isCopied);
					return failure;
				});
	}

	private CompletableFuture<Void> readHolder() {
		LockName lock = this.job.declared().role() == null && !this.job.hasItems() ? this.job.lock("") : null;
		return (lock == null) ? CompletableFuture.completedFuture(null)
				: this.host.store()
					.owner(lock)
					.thenAccept((owner) -> this.holder = owner.map(OwnerReport::holder).orElse(null));
	}

	private void end(@Nullable Claim former, @Nullable Throwable failure) {
		Duration delay = WAITING;
		try {
			if (failure != null) {
				logger.debug("Job {} could not be read from the store", this.job.name(), failure);
				this.holder = null;
			}
			else {
				delay = act(former);
			}
		}
		finally {
			synchronized (this) {
				delay = (this.wanted != null) ? shorter(this.wanted, delay) : delay;
				this.wanted = null;
				this.looking = false;
			}
			lookIn(delay);
		}
	}

	/** Hands a call over if one is needed, and returns the time until the next look. */
	private Duration act(@Nullable Claim former) {
		this.rounds.proceed();
		if (!isWanted()) {
			this.holder = null;
			JobTiming timing = this.job.timing(this.job.view());
			Instant next = timing.next();
			boolean isEarly;
			synchronized (this) {
				isEarly = this.refused && next != null && next.isBefore(timing.now().plus(Schedule.TOLERANCE));
				this.refused = isEarly || (this.refused && isBlind());
			}
			return untilNextLook(timing, isEarly);
		}
		// A lock that passes from caller to caller, or that an instance retains, is never
		// seen to be free. Asking for it is worthwhile unless a run has it
		if (this.holder == null || (former != null && this.refreshed && !this.job.view().history().isRunning())) {
			this.holder = null;
			call();
		}
		return WAITING;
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
