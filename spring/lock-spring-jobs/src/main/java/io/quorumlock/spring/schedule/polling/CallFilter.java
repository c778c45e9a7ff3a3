package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.util.function.Supplier;

import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.scheduler.TaskTiming;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import org.jspecify.annotations.Nullable;

/**
 * Spares a call the job's lock if the call would only find out that it has nothing to do.
 * The filter may skip a call, but never decides that a call runs. Thread-safe.
 * <p>
 * Which question is the cheapest depends on when an instance's ticks come. If they come
 * at the same moment as those of the instance that runs the job, a refused lock takes one
 * round trip. If they come later, the lock is free again, and taking it, reading and
 * releasing it take three. An instance that has met this case therefore begins its ticks
 * with a query, until a query finds the job due.
 */
public final class CallFilter {

	private final JobPoller poller;

	private final JobState job;

	private final Supplier<JobStore> store;

	private final JobStateReader stateReader;

	private volatile boolean queriesFirst;

	/** How late the previous tick was, if it was dropped from a backlog. */
	private volatile @Nullable Duration droppedLateness;

	CallFilter(JobPoller poller, JobState job, Supplier<JobStore> store, JobStateReader stateReader) {
		this.poller = poller;
		this.job = job;
		this.store = store;
		this.stateReader = stateReader;
	}

	/**
	 * Returns whether a call is needless, and tells the poller if so. This method may
	 * block for one query.
	 * @param scheduled the job with the schedules that apply to the call
	 */
	public boolean skips(JobDefinition scheduled, TaskCallReason reason) {
		// Round trips can only be saved if each call asks the store for the same lock
		boolean hasFixedLock = this.job.declaredLock() instanceof JobLock.Plain plain && !plain.hasKeyExpression();
		if (reason == TaskCallReason.OPERATOR || !hasFixedLock || !this.store.get().canBeQueried()) {
			return false;
		}
		boolean isQuerying = this.queriesFirst && reason == TaskCallReason.TICK && !isDone(scheduled, reason);
		if (isQuerying) {
			this.store.get().await(this.stateReader.refresh());
		}
		boolean isDone = isDone(scheduled, reason);
		if (isDone || (isQuerying && this.job.pauses().current() != null)) {
			SkipLog.skipped(this.job, isDone ? SkipLog.NOT_DUE : SkipLog.PAUSED);
			this.poller.on(PollEvent.CALL_DECIDED);
			return true;
		}
		if (isQuerying && this.stateReader.isRunningElsewhere()) {
			SkipLog.skipped(this.job, "it is running on another instance");
			this.poller.on(PollEvent.CALL_YIELDED);
			return true;
		}
		this.queriesFirst = false;
		return false;
	}

	/**
	 * Returns whether the last known run covers a call. The view may be outdated, but a
	 * later run would cover the call too.
	 */
	private boolean isDone(JobDefinition scheduled, TaskCallReason reason) {
		JobView view = this.job.view().settled();
		return view.last() != null && this.job.timing(scheduled, view).due(reason) == null;
	}

	/**
	 * Returns whether a tick can be dropped, because the job's last run has outlasted its
	 * fixed rate and the next tick is due too. The scheduler serves the oldest tick
	 * first, so a backlog that kept growing would starve its other tasks. No further tick
	 * is dropped if that does not shorten the backlog.
	 */
	public boolean dropsFromBacklog(TaskHandle handle) {
		Duration period = handle.timing().period();
		Duration lateness = handle.lateness();
		Duration before = this.droppedLateness;
		SavedRun.Last last = this.job.view().last();
		boolean drops = handle.timing().kind() == TaskTiming.Kind.FIXED_RATE && lateness.compareTo(period) > 0
				&& last != null && last.run().startedAt().plus(period).isBefore(last.run().endedAt())
				&& (before == null || lateness.compareTo(before) < 0);
		this.droppedLateness = drops ? lateness : null;
		if (drops) {
			SkipLog.skipped(this.job, "its last run has taken longer than its fixed rate");
		}
		return drops;
	}

	/** Notes that a call has held the lock without running the job. */
	public void lockWasNeedless() {
		this.queriesFirst = true;
	}

}
