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
record JobObserver(JobState job, JobHost host) {

	/** Brings the job's pause, runs and progress up to date. */
	CompletableFuture<?> refresh() {
		return Futures.attempt(() -> {
			long version = this.job.version();
			return CompletableFuture.allOf(this.job.pauses().refresh(), this.job.type().observe(this, version));
		});
	}

	/**
	 * Reads the runs that are saved with a lock.
	 * @param version the version of the job's state when the refresh began
	 */
	CompletableFuture<?> readRuns(LockName lock, long version) {
		return view(lock).thenAccept((view) -> this.job.sawAsObserver(view, version));
	}

	CompletableFuture<?> readRounds(long version) {
		return this.job.ledger().queryRounds().thenAccept((seen) -> this.job.sawAsObserver(conclude(seen), version));
	}

	private CompletableFuture<JobView> view(LockName lock) {
		return this.job.ledger().queryRuns(lock).thenCompose((seen) -> {
			JobView view = conclude(seen);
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
							: this.job.ledger()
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
	private JobView conclude(JobLedger.Sighting seen) {
		if (seen.isUncopied()) {
			this.job.setUncopied(true);
		}
		RunHistory history = seen.view().history();
		Duration age = seen.historyAge();
		if (age != null && history.isRunning()) {
			this.job
				.setClockLead(Duration.between(history.runs().get(0).startedAt(), this.host.time().now().minus(age)));
		}
		return seen.view();
	}

	private static boolean hasLeft(HistoryEntry run, OwnerReport report) {
		Claim holder = report.holder();
		// The history has only the beginning of a long id
		return holder == null
				|| !HistoryEntry.firstLine(holder.instanceId(), HistoryEntry.MAX_INSTANCE_BYTES).equals(run.instance());
	}

	CompletableFuture<?> readProgress() {
		if (!this.host.store().canBeQueried()) {
			return CompletableFuture.completedFuture(null);
		}
		return this.job.ledger().queryProgress().thenAccept((seen) -> this.job.sawProgress(seen.orElse(null)));
	}

	/**
	 * Describes a job from what this instance has last seen.
	 */
	JobStatus status() {
		TaskSlot slot = this.job.origin().slot();
		JobView view = this.job.view();
		JobTiming timing = this.job.timing(view);
		JobPause pause = this.job.pauses().current();
		Duration overdue = (pause == null && this.job.origin().isExpected() && this.host.store().canBeQueried())
				? timing.overdue((slot != null) ? slot.timing().notBefore() : Instant.EPOCH, this.job.clockLead())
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
		return new JobStatus(this.job.name(), this.job.ledger().id(), this.job.type().role(),
				this.job.definition().describe(), this.job.definition().zone(), state(view, pause, overdue), overdue,
				(last != null) ? last.run().succeeded(view.succeededAt()) : null, next,
				sinceSuccess(view, timing.now()), pause, (progress != null) ? progress.summary(timing.now()) : null,
				view.history().runs());
	}

	private JobStatus.State state(JobView view, @Nullable JobPause pause, @Nullable Duration overdue) {
		if (pause != null) {
			return JobStatus.State.PAUSED;
		}
		if (overdue != null) {
			return JobStatus.State.OVERDUE;
		}
		HistoryEntry latest = this.job.type().runKind().latest(view);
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
