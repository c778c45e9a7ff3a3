package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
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
record JobObserver(JobStore store) {

	/** Brings a job's pause, runs and progress up to date. */
	CompletableFuture<?> refresh(JobState job) {
		return Futures.attempt(() -> {
			long version = job.version();
			return CompletableFuture.allOf(job.pauses().refresh(),
					view(job).thenAccept((view) -> job.sawAsObserver(view, version)), progress(job));
		});
	}

	private CompletableFuture<JobView> view(JobState job) {
		LockName lock = job.lock(job.keys().runs().get(0));
		if (lock == null) {
			return CompletableFuture.completedFuture(JobView.EMPTY);
		}
		Map<String, Checkpoint.Saved> texts = new ConcurrentHashMap<>();
		Supplier<CompletableFuture<JobView>> read = () -> JobView.read(job.keys().runs(), (key,
				text) -> this.store.query(Objects.requireNonNullElse(job.lock(key), lock), text).thenApply((saved) -> {
					saved.ifPresent((found) -> texts.put(text, found));
					return saved;
				}));
		return read.get().thenCompose((view) -> {
			compare(job, view, texts);
			if (job.hasItems() || !view.history().isRunning()) {
				return CompletableFuture.completedFuture(view);
			}
			// An instance that died has left its run marked as running, so check that it
			// still holds the lock. If it does not, read again, because the run may have
			// ended normally in between
			return this.store.owner(lock)
				.thenCompose((owner) -> owner.filter((report) -> hasLeft(view.history().runs().get(0), report))
					.isEmpty()
							? CompletableFuture.completedFuture(view)
							: read.get()
								.thenApply(
										(again) -> again.history().equals(view.history()) ? again.settled() : again));
		});
	}

	/**
	 * Draws two conclusions from the texts of a view: whether the last run must be copied
	 * to the job's id, and how far this instance's clock is ahead.
	 * @param texts the texts that were read, by their keys
	 */
	private void compare(JobState job, JobView view, Map<String, Checkpoint.Saved> texts) {
		Checkpoint.Saved underId = texts.get(job.keys().runs().get(0));
		SavedRun.Last last = view.last();
		if (last != null && (underId == null || !underId.text().equals(last.run().text()))) {
			job.setUncopied(true);
		}
		job.keys()
			.runs()
			.stream()
			.flatMap((key) -> Stream.ofNullable(texts.get(RunHistory.key(key))))
			.map(Checkpoint.Saved::age)
			.min(Duration::compareTo)
			.filter((age) -> view.history().isRunning())
			.map((age) -> Duration.between(view.history().runs().get(0).startedAt(),
					this.store.time().now().minus(age)))
			.ifPresent(job::setClockLead);
	}

	private static boolean hasLeft(HistoryEntry run, OwnerReport report) {
		Claim holder = report.holder();
		// The history has only the beginning of a long id
		return holder == null
				|| !HistoryEntry.firstLine(holder.instanceId(), HistoryEntry.MAX_INSTANCE_BYTES).equals(run.instance());
	}

	private CompletableFuture<?> progress(JobState job) {
		if (!job.hasItems() || !this.store.canBeQueried()) {
			return CompletableFuture.completedFuture(null);
		}
		return this.store.query(LockName.ofJob(job.keys().control().get(0)), RoundProgress.KEY)
			.thenAccept((saved) -> job.sawProgress(saved.map((text) -> RoundProgress.read(text.text())).orElse(null)));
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
		Duration overdue = (pause == null && (slot != null || isExpected) && this.store.canBeQueried())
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
		return new JobStatus(job.name(), job.keys().id(), job.declared().role(), job.job().describe(), job.job().zone(),
				state(view, job.hasItems(), pause, overdue), overdue,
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
