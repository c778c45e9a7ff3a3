package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.LockException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.election.Leadership;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.schedule.timing.JobTiming;
import io.quorumlock.spring.time.Futures;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Polls the stored state of one job, and submits an extra call to Spring's scheduler when
 * the job is due and no instance runs it. That is how a missed run is caught up, how the
 * run of a dead instance is taken over, and how an instance joins a round. The polls also
 * keep the job's status up to date.
 * <p>
 * The poller never runs the method, and never decides that it runs. Its call goes the
 * same way as Spring's own, with the same scheduler, proxy and error handler, and the
 * decision is made under the lock. A superfluous call is therefore skipped.
 * <p>
 * The poller only feeds {@linkplain PollEvent events} to the {@link PollState}, and
 * carries out the effects. Other classes report their events with {@link #on}. A poll
 * refreshes the {@link JobState}, lets the {@link JobStateReplicator} work, checks that
 * the lock is free if a call is needed, and ends with the finding of the
 * {@link MissedRunDetector}.
 * <p>
 * The {@link PollTimer} runs one poll at a time. A poll begins in a batch of the
 * {@link PollBatcher}, ends on the shared timer thread, and never blocks, so it occupies
 * no thread of the scheduler. Thread-safe.
 */
public final class JobPoller {

	private static final Logger logger = Loggers.get(JobPoller.class);

	private final JobState job;

	private final Supplier<JobStore> store;

	private final TimeSource time;

	private final ApplicationState application;

	private final JobStateReader stateReader;

	private final JobStateReplicator replicator;

	private final OperatorRuns operator;

	private final CallFilter filter;

	private final MissedRunDetector detector;

	private final PollBatcher batcher;

	private final PollSchedule schedule;

	private final PollTimer timer;

	private volatile RoundParticipation rounds = RoundParticipation.NONE;

	/** Is only replaced in {@link #on}, under the monitor. */
	private volatile PollState state = PollState.INITIAL;

	/** Logs one error until a poll succeeds again. */
	private final WarnOnce errorLog = new WarnOnce(logger);

	JobPoller(JobState job, Supplier<JobStore> store, TimeSource time, ApplicationState application,
			PollBatcher batcher, Function<String, Leadership> roles) {
		this.job = job;
		this.store = store;
		this.time = time;
		this.application = application;
		this.batcher = batcher;
		this.stateReader = new JobStateReader(job, store, time);
		this.replicator = new JobStateReplicator(job, store, roles);
		this.operator = new OperatorRuns(job, time, application, () -> on(PollEvent.OPERATOR_CALL_ENDED));
		this.filter = new CallFilter(this, job, store, this.stateReader);
		this.detector = new MissedRunDetector(job, store, application, roles, this.stateReader);
		this.schedule = new PollSchedule(job, store, time, batcher, this::hasItems,
				() -> this.state.call() == PollState.Call.SUBMITTED);
		this.timer = new PollTimer(time, batcher, this.schedule, this::poll);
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

	public void takePartIn(RoundParticipation joined) {
		this.rounds = joined;
	}

	/** Returns whether the last query has found a run on another instance that lives. */
	public boolean isRunningElsewhere() {
		return this.stateReader.isRunningElsewhere();
	}

	boolean hasBegun() {
		return this.timer.isStarted();
	}

	boolean mayRunHere() {
		return this.detector.mayRunHere();
	}

	boolean hasItems() {
		return this.rounds.hasItems();
	}

	boolean isCalling() {
		return this.state.isCalling();
	}

	@Nullable String livingHolder(Duration within) {
		return this.stateReader.livingHolder(within);
	}

	public JobStatus status() {
		return assembler().status();
	}

	/** Returns the parts of the status, which are cheaper than all of it. */
	public JobStatusAssembler assembler() {
		return new JobStatusAssembler(this.job, this.store.get().canBeQueried());
	}

	/**
	 * Reads the status from the store. If the store does not answer, the last known
	 * status is returned.
	 */
	public CompletableFuture<JobStatus> readStatus() {
		return this.stateReader.refresh().handle((done, failure) -> status());
	}

	/**
	 * Brings the job's state up to date, and completes with whether that has succeeded.
	 */
	public CompletableFuture<Boolean> readState() {
		return this.stateReader.refresh().handle((done, failure) -> failure == null && this.store.get().canBeQueried());
	}

	/** Does what {@link #readState()} does, and blocks until that has ended. */
	public void awaitState() {
		try {
			this.store.get().await(readState());
		}
		catch (QuorumUnavailableException ex) {
			// The last known state applies, as after any other failure
		}
	}

	/** Starts polling, unless it has been started before. */
	public void begin() {
		if (this.timer.start()) {
			try {
				on(this.detector.isBlind() ? PollEvent.STARTED_BLIND : PollEvent.STARTED);
			}
			catch (VirtualMachineError ex) {
				this.time.reportLostTimers(ex);
				throw ex;
			}
		}
	}

	/** Feeds an event to the state machine, and carries out the effect. */
	public void on(PollEvent event) {
		PollState.Transition transition = advance(event);
		switch (transition.effect()) {
			case PLAN -> this.timer.plan();
			case PLAN_LATER -> {
				this.schedule.leaveTimeForOtherInstance();
				this.timer.plan();
			}
			case POLL -> this.timer.pollIn(transition.delay());
			case POLL_WHEN_DUE -> pollWhenDue();
			case SUBMIT_CALL -> submitCall();
			case NONE -> {
			}
		}
	}

	private PollState.Transition advance(PollEvent event) {
		try {
			RunHistory history = this.job.view().history();
			synchronized (this) {
				PollState.Transition transition = this.state.on(event, history);
				this.state = transition.next();
				return transition;
			}
		}
		catch (VirtualMachineError ex) {
			// The state machine may wait for this event for ever
			this.time.reportLostTimers(ex);
			throw ex;
		}
	}

	private void pollWhenDue() {
		JobTiming timing = this.job.timing(this.job.view());
		Instant at = timing.callAt(true);
		if (at != null && at.isAfter(timing.now())) {
			this.timer.pollIn(Duration.between(timing.now(), at));
		}
	}

	private void submitCall() {
		boolean isSubmitted = false;
		try {
			TaskHandle handle = this.job.origin().handle();
			// The call of a task that is replaced meanwhile is dropped without an answer
			isSubmitted = handle != null && handle.call(TaskCallReason.CATCH_UP,
					() -> on(handle.isRepeating() ? PollEvent.EXTRA_CALL_ENDED : PollEvent.EXTRA_CALL_REJECTED));
		}
		finally {
			if (!isSubmitted) {
				on(PollEvent.EXTRA_CALL_REJECTED);
			}
		}
	}

	/** Continues after the application was stopped. */
	public void restart() {
		this.operator.restart();
		on(PollEvent.CONTEXT_RESTARTED);
	}

	public void close() {
		this.timer.close();
	}

	private CompletableFuture<?> poll() {
		if (this.application.isEnding()) {
			return CompletableFuture.completedFuture(null);
		}
		// Submitting a call applies the scheduler's TaskDecorator, which is application
		// code and must not run on a thread of the store
		Executor ownThread = (task) -> this.time.schedule(Duration.ZERO, task);
		return CompletableFuture.completedFuture(null)
			.thenCompose(
					(begun) -> this.batcher.send(() -> refresh().thenCompose((done) -> this.replicator.copyIfNeeded())))
			.thenCompose((done) -> this.detector.needsCall(this.state, this.rounds)
					? this.detector.awaitLock(this::refresh) : CompletableFuture.completedFuture(false))
			.thenAcceptAsync((isLockFree) -> {
				this.rounds.proceed();
				on(this.detector.finding(this.state, this.rounds, isLockFree));
			}, ownThread)
			.whenComplete((done, failure) -> {
				if (failure != null) {
					logFailure(Futures.cause(failure));
					on(PollEvent.POLL_FAILED);
				}
				else {
					this.errorLog.reset();
				}
			});
	}

	private void logFailure(Throwable failure) {
		if (failure instanceof LockException || this.application.isEnding()) {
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

}
