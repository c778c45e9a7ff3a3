package io.quorumlock.spring.schedule.run;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.schedule.polling.ApplicationState;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.JobTiming;
import io.quorumlock.spring.schedule.timing.Schedule;
import io.quorumlock.spring.time.Futures;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes sure that a tick of a task from code is not lost without a word. The poller
 * cannot catch up such a tick, because a further call would repeat whatever else the task
 * does.
 * <ul>
 * <li>If the run of another task is in the way, or if the store has just started, the
 * tick waits on the scheduler's thread and tries again.</li>
 * <li>If the tick is skipped and no instance turns out to have run it, the handler
 * warns.</li>
 * </ul>
 * Each task has a handler for each method that it calls. Thread-safe.
 */
final class SkippedTickHandler {

	private static final Logger logger = LoggerFactory.getLogger(SkippedTickHandler.class);

	private static final Duration FIRST_PAUSE = Duration.ofMillis(125);

	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

	/** How long a tick waits while the store shows no run that is in its way. */
	private static final Duration PATIENCE = Duration.ofSeconds(5);

	/** The time after which the store is expected to show the run of another instance. */
	private static final Duration CHECK_AFTER = Duration.ofSeconds(30);

	private final JobPoller poller;

	private final TimeSource time;

	private final ApplicationState application;

	private final @Nullable WarnOnce warning;

	private final AtomicBoolean waiting = new AtomicBoolean();

	private final AtomicBoolean checking = new AtomicBoolean();

	/**
	 * Creates a handler.
	 * @param warning is {@code null} if the application has asked for calls to be skipped
	 */
	SkippedTickHandler(JobPoller poller, TimeSource time, ApplicationState application, @Nullable WarnOnce warning) {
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
	@Nullable ScheduledLease afterSkip(JobDefinition job, RunDecision decision, Supplier<@Nullable ScheduledLease> attempt) {
		Instant skippedAt = this.poller.job().now();
		boolean isAmongOthers = job.schedules().get(0) instanceof Schedule.Tick tick && tick.own() != null;
		ScheduledLease lease = null;
		if (isAmongOthers || decision.isPostponed()) {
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
		if (lease == null && this.warning != null && isDue(job) && this.checking.compareAndSet(false, true)) {
			this.time.schedule(CHECK_AFTER, () -> check(job, skippedAt));
		}
		return lease;
	}

	private @Nullable ScheduledLease retry(JobDefinition job, Supplier<@Nullable ScheduledLease> attempt) {
		JobState state = this.poller.job();
		long patientSince = this.time.nanos();
		Duration pause = FIRST_PAUSE;
		while (isDue(job)) {
			Futures.await(this.poller.readState());
			if (!isDue(job) || timing(job).view().history().isRunning()) {
				return null;
			}
			if (state.isBusy() || this.poller.isRunningElsewhere()) {
				patientSince = this.time.nanos();
			}
			if (this.time.nanos() - patientSince > PATIENCE.toNanos() || !sleep(pause)) {
				return null;
			}
			pause = Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
			ScheduledLease lease = this.poller.isRunningElsewhere() ? null : attempt.get();
			if (lease != null) {
				return lease;
			}
		}
		return null;
	}

	/** Blocks for a moment, and returns whether the tick may go on. */
	private boolean sleep(Duration pause) {
		CountDownLatch over = new CountDownLatch(1);
		this.time.schedule(pause, over::countDown);
		try {
			over.await();
			return !this.application.isStopped();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void check(JobDefinition job, Instant skippedAt) {
		this.checking.set(false);
		if (this.warning == null || !isLost(job, skippedAt)) {
			return;
		}
		WarnOnce once = this.warning;
		this.poller.readState().thenAccept((isRead) -> {
			if (isRead && isLost(job, skippedAt)) {
				once.about(job.method())
					.addKeyValue("job", job.name())
					.log("A task that was registered in code has called {} at {}, but no instance has run the method, "
							+ "because its lock was taken or not available. Such a call is not caught up. Pass the task "
							+ "to Jobs.schedule() instead, which catches up missed runs", job.method(), skippedAt);
			}
		});
	}

	/**
	 * A run that was cut short is not lost without a word, because the history shows it.
	 * A pause may also have come and gone before this instance has seen it.
	 */
	private boolean isLost(JobDefinition job, Instant skippedAt) {
		JobTiming timing = timing(job);
		Instant next = timing.next();
		return isDue(job) && !timing.view().history().isRunning() && timing.unfinished() == null
				&& !this.poller.job().pauses().hasChangedSince(skippedAt) && next != null
				&& (timing.view().last() == null || !next.isAfter(skippedAt.plus(Schedule.TOLERANCE)));
	}

	private boolean isDue(JobDefinition job) {
		return !this.application.isStopped() && this.poller.job().pauses().current() == null
				&& timing(job).view().newerFormat().isEmpty() && timing(job).due(TaskCallReason.TICK) != null;
	}

	private JobTiming timing(JobDefinition job) {
		return this.poller.job().timing(job, this.poller.job().view());
	}

}
