package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.time.Instant;

import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobPause;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RoundProgress;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.schedule.timing.JobTiming;
import org.jspecify.annotations.Nullable;

/**
 * Derives the {@link JobStatus} of a job from what this instance has last seen, without
 * asking the store.
 *
 * @param canBeQueried whether polls can see the runs of other instances
 */
record JobStatusAssembler(JobState job, boolean canBeQueried) {

	JobStatus status() {
		TaskHandle handle = this.job.origin().handle();
		JobView view = this.job.view();
		JobTiming timing = this.job.timing(view);
		JobPause pause = this.job.pauses().current();
		Duration overdue = (pause == null && this.job.origin().isExpected() && this.canBeQueried)
				? timing.overdue((handle != null) ? handle.timing().notBefore() : Instant.EPOCH, this.job.clockLead())
				: null;
		SavedRun.Last last = view.last();
		Instant next = (last != null || this.job.definition().zone() != null) ? timing.nextAfterRunning() : null;
		next = this.job.origin().plannedByTrigger().orElse(next);
		RoundProgress progress = this.job.progress();
		HistoryEntry round = view.latestRound();
		if (progress != null && round != null && round.startedAt().isAfter(progress.startedAt())) {
			// No instance has reported on the latest round yet
			progress = null;
		}
		return new JobStatus(this.job.name(), this.job.repository().id(), this.job.declaredLock().role(),
				this.job.definition().describe(), this.job.definition().zone(), state(view, pause, overdue), overdue,
				(last != null) ? last.run().succeeded(view.succeededAt()) : null, next,
				sinceSuccess(view, timing.now()), pause, (progress != null) ? progress.summary(timing.now()) : null,
				this.job.runKind().shown(view, timing.now()));
	}

	private JobStatus.State state(JobView view, @Nullable JobPause pause, @Nullable Duration overdue) {
		if (pause != null) {
			return JobStatus.State.PAUSED;
		}
		if (overdue != null) {
			return JobStatus.State.OVERDUE;
		}
		HistoryEntry latest = this.job.runKind().latest(view);
		if (view.history().isRunning() || (latest != null && latest.outcome() == HistoryEntry.Outcome.RUNNING)) {
			return JobStatus.State.RUNNING;
		}
		return (latest != null && latest.outcome() == HistoryEntry.Outcome.FAILED) ? JobStatus.State.FAILED
				: JobStatus.State.WAITING;
	}

	/**
	 * Returns the time since the last success. It uses the age of the last run as the
	 * store measures it, so the result is right even if this instance's clock is wrong.
	 */
	private static @Nullable Duration sinceSuccess(JobView view, Instant now) {
		Instant succeededAt = view.succeededAt();
		if (succeededAt == null) {
			return null;
		}
		SavedRun.Last last = view.last();
		Duration since = (last != null) ? Duration.between(succeededAt, last.run().endedAt()).plus(last.age())
				: Duration.between(succeededAt, now);
		return since.isNegative() ? Duration.ZERO : since;
	}

}
