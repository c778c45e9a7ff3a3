package io.quorumlock.spring.schedule.run;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.spring.schedule.polling.ApplicationState;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.JobTiming;
import io.quorumlock.spring.schedule.timing.Schedule;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * Sees to the skipped ticks of a task from code. The poller cannot catch up such a tick,
 * because a further call would repeat whatever else the task does. If the run of another
 * task is in the way, or if the store has just started, the tick therefore waits on the
 * scheduler's thread and tries again. A tick that stays skipped goes to the
 * {@link LostTickWarning}.
 * <p>
 * A tick does not wait for a run that another instance began before the time of the tick.
 * That instance has yet to handle the same tick, and waits for it if necessary. One long
 * run therefore does not block the schedulers of all instances.
 * <p>
 * Each task has a handler for each method that it calls. Thread-safe.
 */
final class SkippedTickHandler {

	private static final Duration FIRST_PAUSE = Duration.ofMillis(125);

	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

	/** How long a tick waits while the store shows no run that is in its way. */
	private static final Duration PATIENCE = Duration.ofSeconds(5);

	private final JobPoller poller;

	private final TimeSource time;

	private final ApplicationState application;

	private final @Nullable LostTickWarning warning;

	private final AtomicBoolean waiting = new AtomicBoolean();

	/**
	 * Creates a handler.
	 * @param warning is {@code null} if the application has asked for calls to be skipped
	 */
	SkippedTickHandler(JobPoller poller, TimeSource time, ApplicationState application,
			@Nullable LostTickWarning warning) {
		this.poller = poller;
		this.time = time;
		this.application = application;
		this.warning = warning;
	}

	boolean isFor(JobPoller job) {
		return this.poller == job;
	}

	/**
	 * Handles a tick whose first attempt has begun no run.
	 * @param job the job with the schedule of the tick
	 * @return the lease of a later attempt, or {@code null} if the tick is skipped
	 */
	@Nullable ScheduledLease afterSkip(JobDefinition job, RunDecision decision, Attempt attempt) {
		ScheduledLease lease = null;
		if (job.isTickAmongOthers() || decision.isPostponed()) {
			// A scheduler with a thread for each call must not pile up waiting ticks
			if (!this.waiting.compareAndSet(false, true)) {
				return null;
			}
			try {
				lease = retry(job, attempt);
			}
			finally {
				this.waiting.set(false);
			}
		}
		if (lease == null && this.warning != null && isDue(job)) {
			this.warning.skipped(job);
		}
		return lease;
	}

	private @Nullable ScheduledLease retry(JobDefinition job, Attempt attempt) {
		long patientSince = this.time.nanos();
		Duration pause = FIRST_PAUSE;
		while (isDue(job)) {
			this.poller.awaitState();
			if (!isDue(job) || timing(job).view().history().isRunning() || isLeftToOtherInstance(job)) {
				return null;
			}
			if (this.poller.job().isBusy() || this.poller.isRunningElsewhere()) {
				patientSince = this.time.nanos();
			}
			if (this.time.nanos() - patientSince > PATIENCE.toNanos() || !sleep(pause)) {
				return null;
			}
			pause = Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
			ScheduledLease lease = this.poller.isRunningElsewhere() ? null : attempt.run();
			if (lease != null) {
				return lease;
			}
		}
		return null;
	}

	/** Both times come from the clock by which the other instance schedules its tasks. */
	private boolean isLeftToOtherInstance(JobDefinition job) {
		HistoryEntry latest = this.poller.job().view().latestRun();
		return latest != null && job.schedules().get(0) instanceof Schedule.Tick tick
				&& latest.startedAt().isBefore(tick.at().minus(Schedule.TIMER_ERROR))
				&& this.poller.isRunningElsewhere();
	}

	/** Blocks for a moment, and returns whether the tick may go on. */
	private boolean sleep(Duration pause) {
		CountDownLatch over = new CountDownLatch(1);
		this.time.schedule(pause, over::countDown);
		try {
			// The limit applies only if an error has cost the timer
			Waits.run(() -> over.await(pause.plus(PATIENCE).toNanos(), TimeUnit.NANOSECONDS));
			return !this.application.isStopped();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	private boolean isDue(JobDefinition job) {
		JobTiming timing = timing(job);
		return !this.application.isStopped() && this.poller.job().pauses().current() == null
				&& timing.view().newerFormat().isEmpty() && timing.due(TaskCallReason.TICK) != null;
	}

	private JobTiming timing(JobDefinition job) {
		return this.poller.job().timing(job, this.poller.job().view());
	}

	/** A further attempt of the tick to begin its run. */
	@FunctionalInterface
	interface Attempt {

		/** Returns the lease of the run, or {@code null} if none has begun. */
		@Nullable ScheduledLease run();

	}

}
