package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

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
public record JobStatusAssembler(JobState job, boolean canBeQueried) {

	JobStatus status() {
		JobView view = this.job.view();
		JobTiming timing = this.job.timing(view);
		JobPause pause = pause();
		Duration overdue = overdue(timing, pause);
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

	/**
	 * Returns for how long the job has been late, or {@code null} if it is not overdue.
	 */
	public @Nullable Duration overdue() {
		return overdue(this.job.timing(this.job.view()), pause());
	}

	private @Nullable Duration overdue(JobTiming timing, @Nullable JobPause pause) {
		TaskHandle handle = this.job.origin().handle();
		return (pause == null && this.job.origin().isExpected() && this.canBeQueried)
				? timing.overdue((handle != null) ? handle.timing().notBefore() : Instant.EPOCH, this.job.clockLead())
				: null;
	}

	public @Nullable JobPause pause() {
		return this.job.pauses().current();
	}

	/** Returns the last runs, the latest first. */
	public List<HistoryEntry> runs() {
		return this.job.runKind().shown(this.job.view(), this.job.now());
	}

	/** Returns the time since the last success, or {@code null} if there was none. */
	public @Nullable Duration sinceSuccess() {
		return sinceSuccess(this.job.view(), this.job.now());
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
