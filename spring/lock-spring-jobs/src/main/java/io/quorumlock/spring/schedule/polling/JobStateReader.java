package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.spring.schedule.repository.JobStateRepository;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.status.HolderOrWaiter;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stored state of a job without taking its lock, and updates the
 * {@link JobState}. No method blocks.
 */
final class JobStateReader {

	private final JobState job;

	private final Supplier<JobStore> store;

	private final Ticker time;

	/** What the last refresh has found out about the holder of the job's lock. */
	private volatile @Nullable OwnerReport owner;

	private final HolderLivenessTracker activity = new HolderLivenessTracker();

	JobStateReader(JobState job, Supplier<JobStore> store, Ticker time) {
		this.job = job;
		this.store = store;
		this.time = time;
	}

	/** Brings the job's pause, runs and progress up to date. */
	CompletableFuture<?> refresh() {
		return this.store.get().together(() -> {
			long version = this.job.version();
			return CompletableFuture.allOf(this.job.pauses().refresh(), readRuns(version));
		});
	}

	/**
	 * Reads the runs or the rounds, unless it is not known yet where they are saved.
	 * @param version the version of the job's state when the refresh began
	 */
	private CompletableFuture<?> readRuns(long version) {
		if (this.job.declaredLock().hasRounds()) {
			return CompletableFuture.allOf(this.job.repository()
				.queryRounds()
				.thenAccept((seen) -> this.job.sawAsObserver(conclude(seen), version)), readProgress());
		}
		LockName lock = this.job.lock();
		return (lock == null) ? CompletableFuture.completedFuture(null)
				: view(lock).thenAccept((view) -> this.job.sawAsObserver(view, version));
	}

	/**
	 * Returns the instance that held the job's lock at the last refresh, if that is this
	 * instance, or has shown within the given time that it is alive.
	 */
	@Nullable String livingHolder(Duration within) {
		OwnerReport report = this.owner;
		HolderOrWaiter holder = (report != null) ? report.holder() : null;
		if (holder != null && holder.instanceId().equals(this.store.get().instance())) {
			return holder.instanceId();
		}
		return this.activity.holderActiveSince(this.time.nanos() - within.toNanos());
	}

	/** Returns whether the last refresh has found the job's lock free. */
	boolean isLockFree() {
		OwnerReport report = this.owner;
		return report != null && report.holder() == null;
	}

	/**
	 * Returns whether the last refresh has found a run on another instance, under a lease
	 * that cannot expire before the next poll.
	 */
	boolean isRunningElsewhere() {
		OwnerReport report = this.owner;
		RunHistory history = this.job.view().history();
		return report != null && history.isRunning() && !hasLeft(history.runs().get(0), report)
				&& !history.runs().get(0).isOf(this.store.get().instance())
				&& report.remaining().compareTo(PollSchedule.ATTENTIVE) > 0;
	}

	private CompletableFuture<JobView> view(LockName lock) {
		CompletableFuture<JobStateRepository.Sighting> runs = this.job.repository().queryRuns(lock);
		return this.store.get().owner(lock).thenCompose((report) -> {
			this.owner = report.orElse(null);
			this.activity.reported(report.orElse(null), this.time.nanos());
			return runs.thenApply(this::conclude).thenCompose((view) -> {
				boolean isDoubtful = view.history().isRunning() && report.isPresent()
						&& hasLeft(view.history().runs().get(0), report.get());
				return isDoubtful ? confirmRunning(lock, view) : CompletableFuture.completedFuture(view);
			});
		});
	}

	/**
	 * Checks that the instance of the latest run still holds the lock, because an
	 * instance that died has left its run marked as running. Only an answer that is
	 * younger than the view can show that.
	 */
	private CompletableFuture<JobView> confirmRunning(LockName lock, JobView view) {
		return this.store.get().owner(lock).thenCompose((report) -> {
			if (report.isEmpty() || isUndecided(report.get()) || !hasLeft(view.history().runs().get(0), report.get())) {
				return CompletableFuture.completedFuture(view);
			}
			// The run may have ended normally in between, so read again
			return this.job.repository()
				.queryRuns(lock)
				.thenApply(JobStateRepository.Sighting::view)
				.thenApply((again) -> again.history().equals(view.history()) ? again.settled() : again);
		});
	}

	/**
	 * Draws two conclusions from a sighting: whether the last run must be copied to
	 * another key, and how far this instance's clock is ahead.
	 */
	private JobView conclude(JobStateRepository.Sighting seen) {
		if (seen.isUncopied()) {
			this.job.setUncopied(true);
		}
		RunHistory history = seen.view().history();
		Duration age = seen.historyAge();
		if (age != null && history.isRunning()) {
			this.job.setClockLead(Duration.between(history.runs().get(0).startedAt(), this.job.now().minus(age)));
		}
		return seen.view();
	}

	/**
	 * No quorum names a holder, and yet the lock cannot be granted. That is so if the
	 * holder had a bare majority, and one of its nodes has just failed.
	 */
	private static boolean isUndecided(OwnerReport report) {
		return report.holder() == null && !report.remaining().isZero();
	}

	private static boolean hasLeft(HistoryEntry run, OwnerReport report) {
		HolderOrWaiter holder = report.holder();
		return holder == null || !run.isOf(holder.instanceId());
	}

	private CompletableFuture<?> readProgress() {
		if (!this.store.get().canBeQueried()) {
			return CompletableFuture.completedFuture(null);
		}
		return this.job.repository().queryProgress().thenAccept((seen) -> this.job.sawProgress(seen.orElse(null)));
	}

}
