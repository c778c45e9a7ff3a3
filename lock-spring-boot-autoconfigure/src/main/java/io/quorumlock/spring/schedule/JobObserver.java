package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.Claim;
import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.spring.schedule.tap.TaskSlot;
import io.quorumlock.spring.time.Futures;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stored state of jobs without taking their locks, and derives their
 * {@link JobStatus}. No method blocks.
 */
record JobObserver(JobHost host) {

	/** Brings a job's pause, runs and progress up to date. */
	CompletableFuture<?> refresh(JobState job) {
		return Futures.attempt(() -> {
			long version = job.version();
			return CompletableFuture.allOf(job.pauses().refresh(),
					view(job).thenAccept((view) -> job.sawAsObserver(view, version)), progress(job));
		});
	}

	private CompletableFuture<JobView> view(JobState job) {
		if (job.hasItems()) {
			return job.ledger().queryRounds().thenApply((seen) -> conclude(job, seen));
		}
		LockName lock = job.lock();
		if (lock == null) {
			return CompletableFuture.completedFuture(JobView.EMPTY);
		}
		return job.ledger().queryRuns(lock).thenCompose((seen) -> {
			JobView view = conclude(job, seen);
			if (!view.history().isRunning()) {
				return CompletableFuture.completedFuture(view);
			}
			// An instance that died has left its run marked as running, so check that it
			// still holds the lock. If it does not, read again, because the run may have
			// ended normally in between
			return this.host.store()
				.owner(lock)
				.thenCompose((owner) -> owner.filter((report) -> hasLeft(view.history().runs().get(0), report))
					.isEmpty()
							? CompletableFuture.completedFuture(view)
							: job.ledger()
								.queryRuns(lock)
								.thenApply(JobLedger.Sighting::view)
								.thenApply(
										(again) -> again.history().equals(view.history()) ? again.settled() : again));
		});
	}

	/**
	 * Draws two conclusions from a sighting: whether the last run must be copied to the
	 * job's id, and how far this instance's clock is ahead.
	 */
	private JobView conclude(JobState job, JobLedger.Sighting seen) {
		if (seen.isUncopied()) {
			job.setUncopied(true);
		}
		RunHistory history = seen.view().history();
		Duration age = seen.historyAge();
		if (age != null && history.isRunning()) {
			job.setClockLead(Duration.between(history.runs().get(0).startedAt(), this.host.time().now().minus(age)));
		}
		return seen.view();
	}

	private static boolean hasLeft(HistoryEntry run, OwnerReport report) {
		Claim holder = report.holder();
		// The history has only the beginning of a long id
		return holder == null
				|| !HistoryEntry.firstLine(holder.instanceId(), HistoryEntry.MAX_INSTANCE_BYTES).equals(run.instance());
	}

	private CompletableFuture<?> progress(JobState job) {
		if (!job.hasItems() || !this.host.store().canBeQueried()) {
			return CompletableFuture.completedFuture(null);
		}
		return job.ledger().queryProgress().thenAccept((seen) -> job.sawProgress(seen.orElse(null)));
	}

	/**
	 * Describes a job from what this instance has last seen.
	 * @param slot the job's schedule in Spring, or {@code null} if it has none here
	 * @param isExpected whether the job can be overdue even without a slot
	 */
	JobStatus status(JobState job, @Nullable TaskSlot slot, boolean isExpected) {
		JobView view = job.view();
		JobTiming timing = job.timing(view);
		JobPause pause = job.pauses().current();
		Duration overdue = (pause == null && (slot != null || isExpected) && this.host.store().canBeQueried())
				? timing.overdue((slot != null) ? slot.timing().notBefore() : Instant.EPOCH, job.clockLead()) : null;
		SavedRun.Last last = view.last();
		Instant next = (last != null || job.job().zone() != null) ? timing.nextAfterRunning() : null;
		if (job.method() == null && slot != null && slot.planned() != null) {
			next = slot.planned();
		}
		RoundProgress progress = job.progress();
		HistoryEntry round = view.latestRound();
		if (progress != null && round != null && round.startedAt().isAfter(progress.startedAt())) {
			// No instance has reported on the latest round yet
			progress = null;
		}
		return new JobStatus(job.name(), job.ledger().id(), job.declared().role(), job.job().describe(),
				job.job().zone(), state(view, job.hasItems(), pause, overdue), overdue,
				(last != null) ? last.run().succeeded(view.succeededAt()) : null, next,
				sinceSuccess(view, timing.now()), pause, (progress != null) ? progress.summary(timing.now()) : null,
				view.history().runs());
	}

	private static JobStatus.State state(JobView view, boolean hasItems, @Nullable JobPause pause,
			@Nullable Duration overdue) {
		if (pause != null) {
			return JobStatus.State.PAUSED;
		}
		if (overdue != null) {
			return JobStatus.State.OVERDUE;
		}
		// A round is open once its run is saved, which comes before its entry in the
		// history
		HistoryEntry latest = hasItems ? view.latestRound() : view.latestRun();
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
