package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.quorumlock.LockException;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.schedule.scheduler.CallReason;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.schedule.timing.JobTiming;
import io.quorumlock.spring.schedule.timing.Schedule;
import io.quorumlock.spring.time.Futures;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Polls the stored state of one job, and submits an extra call to Spring's scheduler when
 * the job is due and no instance runs it. That is how a missed run is caught up, how the
 * run of a dead instance is taken over, and how an instance joins a round. The polls also
 * keep the job's status up to date.
 * <p>
 * The watch never runs the method, and never decides that it runs. Its call goes the same
 * way as Spring's own, with the same scheduler, proxy and error handler, and the decision
 * is made under the lock. A superfluous call is therefore skipped.
 * <p>
 * One poll (a <em>look</em>) refreshes the {@link JobState}, lets the {@link JobCopier}
 * work, checks that the lock is free if a call is wanted, and then submits the call or
 * plans the next look. Three flags describe the calls:
 * <ul>
 * <li>{@code refused}: a call came, but could not decide, for example because the lock
 * was taken. The watch no longer waits for Spring's own call.</li>
 * <li>{@code calling}: a submitted call has not ended. There is at most one such
 * call.</li>
 * <li>{@code unanswered}: the submitted call, or Spring's own, has not reported back. If
 * it ends like that, other advice has skipped the method, and the watch submits no
 * further call until the history changes or another call reports.</li>
 * </ul>
 * <p>
 * The {@link PollTimer} runs one look at a time. A look begins in a batch of the
 * {@link SharedPolls}, acts on the shared timer thread, and never blocks, so it occupies
 * no thread of the scheduler. Calls report back from the scheduler's threads. The monitor
 * guards the flags.
 */
public final class JobPoller {

	private static final Logger logger = LoggerFactory.getLogger(JobPoller.class);

	private static final Duration FIRST_RETRY = Duration.ofMillis(50);

	private final JobState job;

	private final JobHost host;

	private final JobStateReader stateReader;

	private final JobCopier copier;

	private final OperatorRuns operator;

	private final CallFilter filter;

	private final PollSchedule plan;

	private final PollTimer timer;

	private volatile RoundParticipation rounds = RoundParticipation.NONE;

	/**
	 * Whether a call has come without deciding, since the job was last seen not to be
	 * due.
	 */
	private boolean refused;

	/** Whether a call has been submitted to the scheduler and has not ended. */
	private boolean calling;

	/** Whether the last call has not reached the lock. */
	private boolean unanswered;

	/** The history as it was known when the last call was submitted. */
	private RunHistory historyAtCall = RunHistory.EMPTY;

	/** The delay before the look that follows a refused call. It doubles each time. */
	private Duration retry = FIRST_RETRY;

	/** Logs one error until a poll succeeds again. */
	private final WarnOnce errorLog = new WarnOnce(logger);

	JobPoller(JobState job, JobHost host) {
		this.job = job;
		this.host = host;
		this.stateReader = new JobStateReader(job, host);
		this.copier = new JobCopier(job, host);
		this.operator = new OperatorRuns(job, host, this::plan);
		this.filter = new CallFilter(this, job, this.stateReader);
		this.plan = new PollSchedule(job, host, this::hasItems);
		this.timer = new PollTimer(host, this.plan, this::poll);
	}

	public JobState job() {
		return this.job;
	}

	public OperatorRuns operator() {
		return this.operator;
	}

	public CallFilter filter() {
		return this.filter;
	}

	public void watch(RoundParticipation joined) {
		this.rounds = joined;
	}

	boolean hasBegun() {
		return this.timer.isStarted();
	}

	boolean hasItems() {
		return this.rounds.hasItems();
	}

	synchronized boolean isCalling() {
		return this.calling;
	}

	@Nullable String livingHolder(Duration within) {
		return this.stateReader.livingHolder(within);
	}

	public JobStatus status() {
		return new StatusReport(this.job, this.host).status();
	}

	/**
	 * Reads the status from the store. If the store does not answer, the last known
	 * status is returned.
	 */
	public CompletableFuture<JobStatus> readStatus() {
		return this.stateReader.refresh().handle((done, failure) -> status());
	}

	/** Starts polling, unless it has been started before. */
	public void begin() {
		if (!this.timer.start()) {
			return;
		}
		synchronized (this) {
			// If the stored runs cannot be queried, only a call can find out whether a
			// run was missed
			this.refused |= isBlind();
		}
		pollSoon();
	}

	/**
	 * Returns whether the watch cannot query the job's runs, because the application has
	 * its own lock manager or because the job's lock is not known yet.
	 */
	private boolean isBlind() {
		return !this.host.store().canBeQueried() || !this.job.type().isLockKnown();
	}

	public void pollSoon() {
		this.timer.pollIn(Duration.ZERO);
	}

	/**
	 * Records that a call could not decide whether the job is due, for example because
	 * the lock was taken, and plans another look soon.
	 */
	public void refused() {
		Duration pause;
		synchronized (this) {
			this.refused = true;
			this.unanswered = false;
			pause = this.retry;
			this.retry = Collections.min(List.of(pause.multipliedBy(2), PollSchedule.WAITING));
		}
		this.timer.pollIn(pause);
	}

	/**
	 * Records that a call has left the job to another instance, which seems to be running
	 * it. The next poll checks that.
	 */
	public void yielded() {
		synchronized (this) {
			this.unanswered = false;
		}
		this.plan.yielded();
		plan();
	}

	/**
	 * Notes that Spring's own call has begun. If other advice keeps that call from the
	 * lock, or moves it to another thread, the same would happen to an extra call.
	 */
	public void tickBegins() {
		RunHistory history = this.job.view().history();
		synchronized (this) {
			this.unanswered = true;
			this.historyAtCall = history;
		}
	}

	/**
	 * Notes that Spring's own call has reached the lock, or has failed for a reason that
	 * may pass.
	 */
	public synchronized void allowExtraCall() {
		this.unanswered = false;
	}

	/** Notes that a call has decided whether the job is due. */
	public void decided() {
		synchronized (this) {
			this.refused = false;
			this.unanswered = false;
			this.retry = FIRST_RETRY;
		}
		plan();
	}

	/** Plans the next look from what is known, without asking the store. */
	public void plan() {
		this.timer.plan();
	}

	/** Submits an operator's run to the scheduler. */
	public void requestRun() {
		this.operator.request();
	}

	/** Continues after the application was stopped. */
	public void restart() {
		this.operator.restart();
		pollSoon();
	}

	public void close() {
		this.timer.close();
	}

	private CompletableFuture<?> poll() {
		if (this.host.isEnding()) {
			return CompletableFuture.completedFuture(null);
		}
		// Submitting a call applies the scheduler's TaskDecorator, which is application
		// code and must not run on a thread of the store
		Executor ownThread = (task) -> this.host.time().schedule(Duration.ZERO, task);
		return CompletableFuture.completedFuture(null)
			.thenCompose((begun) -> refresh())
			.thenCompose((done) -> this.copier.copyIfNeeded())
			.thenCompose((done) -> isWanted() ? awaitLock() : CompletableFuture.completedFuture(false))
			.thenAcceptAsync(this::act, ownThread)
			.whenComplete((done, failure) -> {
				if (failure != null) {
					logFailure(Futures.cause(failure));
					this.timer.pollIn(PollSchedule.WAITING);
				}
				else {
					this.errorLog.reset();
				}
			});
	}

	private void logFailure(Throwable failure) {
		if (failure instanceof LockException || this.host.isEnding()) {
			logger.debug("Job {} could not be read from the store", this.job.name(), failure);
			return;
		}
		logger.atLevel(this.errorLog.claim() ? Level.ERROR : Level.DEBUG)
			.addKeyValue("job", this.job.name())
			.setCause(failure)
			.log("Unexpected error while checking whether job {} is due. The library keeps trying. While the error "
					+ "lasts, this instance may not catch up missed runs or take over runs. Look at the stack trace, "
					+ "which may lead to your TaskScheduler or its TaskDecorator. This error is logged again "
					+ "only after a check has succeeded", this.job.name());
	}

	private CompletableFuture<?> refresh() {
		return CompletableFuture.allOf(this.stateReader.refresh(), this.job.origin().reassert());
	}

	private CompletableFuture<Boolean> awaitLock() {
		return isBlind() ? CompletableFuture.completedFuture(true)
				: this.job.type().awaitLock(this.stateReader, this::refresh);
	}

	/**
	 * Submits a call if one is needed, and requests another look if the plan is too slow.
	 */
	private void act(boolean isLockFree) {
		this.rounds.proceed();
		if (isWanted()) {
			if (!isLockFree || !call()) {
				this.timer.pollIn(isLockFree ? PollSchedule.WAITING : FIRST_RETRY);
			}
			return;
		}
		JobTiming timing = this.job.timing(this.job.view());
		Instant next = timing.next();
		boolean isEarly;
		synchronized (this) {
			isEarly = this.refused && next != null && next.isBefore(timing.now().plus(Schedule.TOLERANCE));
			this.refused = isEarly || (this.refused && isBlind());
		}
		Instant at = isEarly ? timing.callAt(true) : null;
		if (at != null && at.isAfter(timing.now())) {
			this.timer.pollIn(Duration.between(timing.now(), at));
		}
	}

	/** Whether this instance should call the method, provided that its lock is free. */
	private boolean isWanted() {
		TaskHandle handle = this.job.origin().handle();
		Instant now = this.job.now();
		if (handle == null || handle.timing().notBefore().isAfter(now) || this.host.isStopped() || this.job.isBusy()
				|| this.job.pauses().current() != null || !this.job.type().mayRunHere()
				|| this.stateReader.isRunningElsewhere()) {
			return false;
		}
		JobView view = this.job.view();
		boolean isRefused;
		synchronized (this) {
			// Other advice may have skipped the last call before it reached the lock. Do
			// not repeat such a call again and again
			if (this.calling || (this.unanswered && this.historyAtCall.equals(view.history()))) {
				return false;
			}
			isRefused = this.refused;
		}
		if (isRefused && isBlind() && this.job.definition().onMissed() == OnMissed.RUN) {
			return true;
		}
		Instant at = this.job.timing(this.job.type().runKind().withoutHolder(view)).callAt(isRefused);
		Instant ready = handle.timing().notBefore().plus(isRefused ? Duration.ZERO : Schedule.TOLERANCE);
		return (at != null && !at.isAfter(now) && !ready.isAfter(now)) || this.rounds.isToBeJoined(view);
	}

	private boolean call() {
		TaskHandle handle = this.job.origin().handle();
		RunHistory history = this.job.view().history();
		synchronized (this) {
			this.calling = true;
			this.unanswered = true;
			this.historyAtCall = history;
		}
		boolean isSubmitted = false;
		try {
			isSubmitted = handle != null && handle.call(CallReason.CATCH_UP, this::called);
			return isSubmitted;
		}
		finally {
			if (!isSubmitted) {
				synchronized (this) {
					this.unanswered = false;
					this.calling = false;
				}
			}
		}
	}

	private synchronized void called() {
		this.calling = false;
	}

}
