package io.quorumlock.spring.schedule.run;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.schedule.polling.ApplicationState;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.JobTiming;
import io.quorumlock.spring.schedule.timing.Schedule;
import io.quorumlock.spring.time.TimeSource;

/**
 * Warns if a task from code has had a call skipped, and no instance turns out to have run
 * the method for it. At the moment of the skip, the store may not show the run of another
 * instance yet, so the check comes later. Thread-safe.
 */
final class LostTickWarning {

	/** The time after which the store is expected to show the run of another instance. */
	private static final Duration CHECK_AFTER = Duration.ofSeconds(10);

	private final JobPoller poller;

	private final TimeSource time;

	private final ApplicationState application;

	private final WarnOnce warnOnce;

	/** The number of skips that wait for their check. */
	private final AtomicInteger pending = new AtomicInteger();

	LostTickWarning(JobPoller poller, TimeSource time, ApplicationState application, WarnOnce warnOnce) {
		this.poller = poller;
		this.time = time;
		this.application = application;
		this.warnOnce = warnOnce;
	}

	/**
	 * Notes a skipped call.
	 * @param job the job with the schedule of the call
	 */
	void skipped(JobDefinition job) {
		// The history could not answer for more calls
		if (!this.warnOnce.hasWarned(job.method()) && this.pending.get() < RunHistory.LENGTH) {
			checkLater(job, this.poller.job().now());
		}
	}

	private void checkLater(JobDefinition job, Instant skippedAt) {
		this.pending.incrementAndGet();
		this.time.schedule(CHECK_AFTER, () -> {
			this.pending.decrementAndGet();
			try {
				check(job, skippedAt);
			}
			catch (OutOfMemoryError ex) {
				// Only a warning is lost, so the error must not stop the lock engine
			}
		});
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void check(JobDefinition job, Instant skippedAt) {
		if (lacksRun(job, skippedAt)) {
			this.poller.readState().thenAccept((isRead) -> {
				if (isRead && lacksRun(job, skippedAt)) {
					conclude(job, skippedAt);
				}
			});
		}
	}

	private void conclude(JobDefinition job, Instant skippedAt) {
		JobView view = this.poller.job().view();
		SavedRun.Last last = view.last();
		boolean mayFollowOtherTask = job.isTickAmongOthers()
				&& (view.history().isRunning() || (last != null && last.age().compareTo(CHECK_AFTER.dividedBy(2)) < 0));
		if (mayFollowOtherTask) {
			checkLater(job, skippedAt);
			return;
		}
		this.warnOnce.about(job.method())
			.addKeyValue("job", job.name())
			.log("A task that was registered in code has called {} at {}, but the job has no run for that call, "
					+ "because its lock was taken or not available. Such a call is not caught up. Pass the task to "
					+ "Jobs.schedule() instead, which takes the lock itself and catches up missed runs", job.method(),
					skippedAt);
	}

	/** A pause may have come and gone before this instance has seen it. */
	private boolean lacksRun(JobDefinition job, Instant skippedAt) {
		JobState state = this.poller.job();
		if (this.application.isStopped() || state.pauses().current() != null
				|| state.pauses().hasChangedSince(skippedAt)) {
			return false;
		}
		JobView view = state.view();
		if (job.schedules().get(0) instanceof Schedule.Tick tick) {
			return !tick.mayHaveHadRun(view);
		}
		// Any later run will do for a rate or a delay
		JobTiming timing = state.timing(job, view);
		Instant next = timing.next();
		return !view.history().isRunning() && timing.unfinished() == null && next != null
				&& (view.last() == null || !next.isAfter(skippedAt.plus(Schedule.TOLERANCE)));
	}

}
