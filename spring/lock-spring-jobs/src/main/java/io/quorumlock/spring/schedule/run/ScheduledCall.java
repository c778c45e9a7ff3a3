package io.quorumlock.spring.schedule.run;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LockException;
import io.quorumlock.LockName;
import io.quorumlock.spring.schedule.polling.ApplicationState;
import io.quorumlock.spring.schedule.polling.CallFilter;
import io.quorumlock.spring.schedule.polling.JobHelperThreads;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.polling.PollEvent;
import io.quorumlock.spring.schedule.polling.RunResult;
import io.quorumlock.spring.schedule.polling.SkipLog;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.repository.RunRepository;
import io.quorumlock.spring.schedule.scheduler.TaskCall;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.timing.DueRun;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.JobTiming;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;

/**
 * One call by the scheduler of a method with a lock or a role. The method either runs or
 * is skipped.
 * <p>
 * {@link #acquire} takes these steps on the calling thread, which it blocks. The call is
 * skipped as soon as one of them fails:
 * <ol>
 * <li>Mark the {@link JobState} as busy.</li>
 * <li>Pass the {@code CallFilter}, which skips a call that is known to be needless.</li>
 * <li>Acquire the job's lock, or a work lease of its role.</li>
 * <li>Read the last run and the history as the holder.</li>
 * <li>Ask the {@link RunDecision} whether a run is due.</li>
 * <li>Check that the job is not paused, unless an operator has asked for the run.</li>
 * </ol>
 * <p>
 * The lock alone only prevents runs at the same time. It is the saved run that keeps an
 * instance whose tick comes later from running the job again. The run is read after the
 * lock is taken, and the {@link ScheduledLease} saves it before the lock is released.
 * <p>
 * A call that cannot decide, because the lock is taken or the store does not answer,
 * throws nothing. It tells the {@link JobPoller}, which submits another call if the job
 * stays due. The object lasts for the whole {@link TaskCall}, so that retry advice around
 * the method can repeat a failed run with the same scheduled time.
 */
public final class ScheduledCall {

	private final Supplier<JobStore> store;

	private final TimeSource time;

	private final ApplicationState application;

	private final JobPoller poller;

	private final JobState job;

	private final JobDefinition scheduled;

	private final @Nullable TaskCall taskCall;

	private final TaskCallReason reason;

	private final RunDecision decision;

	/** Where the outcome goes, if an operator has asked for the run. */
	private final @Nullable RunResult result;

	private volatile @Nullable SkippedTickHandler skipHandler;

	private volatile boolean attempted;

	private volatile @Nullable ScheduledLease lease;

	/**
	 * Creates a call.
	 * @param scheduled the job with the schedules that apply to this call
	 * @param taskCall the scheduler's call, or {@code null} if a publisher is subscribed
	 * to on another thread
	 */
	ScheduledCall(Supplier<JobStore> store, TimeSource time, ApplicationState application, JobPoller poller,
			JobDefinition scheduled, @Nullable TaskCall taskCall) {
		this.store = store;
		this.time = time;
		this.application = application;
		this.poller = poller;
		this.job = poller.job();
		this.scheduled = scheduled;
		this.taskCall = taskCall;
		this.reason = (taskCall != null) ? taskCall.reason() : TaskCallReason.TICK;
		this.decision = new RunDecision(store, poller, this.reason);
		RunResult outcome = RunResult.of(this.job, this.reason);
		this.result = outcome;
		if (taskCall != null && outcome != null) {
			taskCall.onEnd((thrown) -> report(outcome, thrown));
		}
	}

	/** Returns how long the call waits for the lock, or {@code null} for the default. */
	public @Nullable Duration waitTime() {
		return switch (this.reason) {
			case TICK -> Duration.ZERO;
			case CATCH_UP -> this.store.get().catchUpWait();
			case OPERATOR -> null;
		};
	}

	/**
	 * Returns whether the method is running or has run for this call. A further
	 * invocation is then an ordinary call by application code. After a failure, the call
	 * is not used up, and a further invocation is a retry.
	 */
	boolean isUsedUp() {
		ScheduledLease former = this.lease;
		return former != null && !former.hasFailed();
	}

	boolean wasSkipped() {
		return this.attempted && this.lease == null;
	}

	/** Sets who sees to a skipped tick, if the poller must not repeat the call. */
	void onSkip(SkippedTickHandler handler) {
		this.skipHandler = handler;
	}

	/** Skips the method without asking the store. */
	void skip() {
		this.attempted = true;
	}

	/**
	 * Acquires the lease if the job is due.
	 * @param source acquires the lease, or returns {@code null} on a follower
	 * @return the lease, which saves the run when it is released, or {@code null} if the
	 * method must be skipped
	 */
	public @Nullable ScheduledLease acquire(LockName lock, Supplier<? extends @Nullable Lease> source) {
		ScheduledLease failed = this.lease;
		if (this.attempted && failed == null) {
			return null;
		}
		this.attempted = true;
		if (failed != null) {
			failed.awaitEnd();
		}
		this.job.runsUnder(lock);
		this.poller.begin();
		ScheduledLease started = attempt(source, failed);
		SkippedTickHandler handler = this.skipHandler;
		return (started == null && failed == null && handler != null && this.reason == TaskCallReason.TICK)
				? handler.afterSkip(this.scheduled, this.decision, () -> attempt(source, null)) : started;
	}

	private @Nullable ScheduledLease attempt(Supplier<? extends @Nullable Lease> source,
			@Nullable ScheduledLease failed) {
		if (!this.poller.operator().begin(this.reason, this.result)) {
			SkipLog.skipped(this.job, "it is still running on this instance");
			return null;
		}

		Lease acquired = null;
		ScheduledLease started = null;
		try {
			if (failed == null && isNeedless()) {
				return null;
			}
			acquired = source.get();
			if (acquired == null) {
				SkipLog.skipped(this.job, "this instance is not the leader");
				return null;
			}
			started = start(acquired, failed != null);
			return started;
		}
		catch (LockException ex) {
			this.decision.refused(ex);
			// After a refused retry, the operator gets the failure of the run
			if (this.result != null && failed == null) {
				this.result.failed(ex);
			}
			return null;
		}
		catch (IllegalStateException ex) {
			// A scheduler may begin a queued call while the lock manager is being closed
			if (this.application.isEnding()) {
				return null;
			}
			throw ex;
		}
		finally {
			if (started == null) {
				end(acquired);
			}
		}
	}

	/**
	 * Acquires the lease for a {@code Mono} or {@code Flux}. If Spring subscribes on the
	 * scheduler's thread, this method blocks that thread, so that the work begins there
	 * as it would without a lock. Any other thread might not be allowed to block, so a
	 * new thread is used.
	 */
	CompletionStage<@Nullable Lease> acquireAsync(LockName lock, Supplier<? extends @Nullable Lease> source) {
		CompletableFuture<@Nullable Lease> result = new CompletableFuture<>();
		Runnable acquisition = () -> {
			try {
				ScheduledLease acquired = acquire(lock, source);
				// The subscription may have been cancelled meanwhile
				if (!result.complete(acquired) && acquired != null) {
					acquired.abandon();
				}
			}
			catch (RuntimeException ex) {
				result.completeExceptionally(ex);
			}
		};
		if (this.taskCall != null && this.taskCall.isOnThread()) {
			acquisition.run();
		}
		else {
			JobHelperThreads.start(this.time, acquisition);
		}
		return result;
	}

	private boolean isNeedless() {
		CallFilter filter = this.poller.filter();
		return (this.reason == TaskCallReason.TICK && this.taskCall != null
				&& filter.dropsFromBacklog(this.taskCall.handle())) || filter.skips(this.scheduled, this.reason);
	}

	private @Nullable ScheduledLease start(Lease acquired, boolean isRetry) {
		RunRepository repository = this.job.repository().under(acquired);
		JobView view = this.job.viewUnder(acquired.fencingToken());
		if (view == null) {
			this.store.get().await(this.job.origin().register());
			JobView read = this.store.get().await(this.store.get().together(() -> {
				this.decision.askAhead();
				return repository.read();
			}));
			view = this.job.sawAsHolder(read.settled(), acquired.fencingToken());
		}
		JobTiming timing = this.job.timing(this.scheduled, view.settled());
		DueRun due = isRetry ? timing.afterFailure() : this.decision.due(timing);
		if (due != null && !isRetry && this.decision.isHeldBack()) {
			return null;
		}
		this.decision.decided(timing);
		if (due == null) {
			SkipLog.skipped(this.job, SkipLog.NOT_DUE);
			return null;
		}
		if (!isRetry) {
			this.decision.logIfCatchUp(due, timing);
		}
		this.lease = new ScheduledLease(acquired, this.poller, this.time, this.application, repository, view.settled(),
				due);
		return this.lease;
	}

	/**
	 * Reports the outcome of the last attempt, when the scheduler's call has ended. The
	 * work of an asynchronous method may end later.
	 */
	private void report(RunResult outcome, @Nullable Throwable thrown) {
		ScheduledLease last = this.lease;
		String role = this.job.declaredLock().role();

		if (last != null) {
			last.whenEnded((failure) -> outcome.ended(last.run(), (thrown != null) ? thrown : failure));
		}
		else if (thrown != null) {
			outcome.failed(thrown);
		}
		else {
			outcome.didNotRun((role != null) ? "this instance does not lead '" + role + "'. Run the job on the leader"
					: "it has not got its lock. Try again later");
		}
	}

	private void end(@Nullable Lease acquired) {
		try {
			if (acquired != null) {
				this.poller.filter().lockWasNeedless();
				acquired.close();
			}
			else if (this.job.declaredLock().role() != null) {
				// This instance is a follower. It need not try again before it is granted
				// the role
				this.poller.on(PollEvent.CALL_DECIDED);
			}
		}
		finally {
			this.poller.operator().end();
		}
	}

}
