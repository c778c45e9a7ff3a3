package io.quorumlock.spring.schedule.item;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.internal.EngineLease;
import io.quorumlock.internal.LibraryRequest;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.job.internal.RunScope;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.StoredFormat;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.schedule.polling.ApplicationState;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.repository.RepeatedSave;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.ItemRecord;
import io.quorumlock.spring.schedule.stored.ItemStep;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RoundReport;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.time.Futures;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs the steps of an item, unless some instance has run them for this round.
 * <p>
 * Nobody assigns items to instances. Each item has a lock of its own, and its last run is
 * saved with that lock as an {@link ItemRecord}. The first instance that gets the lock
 * and finds the record older than the round runs the item. An attempt goes like this:
 * <ol>
 * <li>Read the record without the lock. If it has a result for the round, stop.</li>
 * <li>Try to take the lock. If it is taken, the caller tries again later.</li>
 * <li>Read the record again, because another instance may have finished meanwhile.</li>
 * <li>Run each missing step, and save the record after each one.</li>
 * </ol>
 * <p>
 * A step is recorded as done only after it has returned while the lease was still held.
 * If the lease is lost, or the step fails during a shutdown, nothing is saved, and the
 * step runs again on some instance. Any other failure is saved, so that no instance
 * repeats the item in the same round.
 * <p>
 * The runner has no state. It runs on the threads of the {@link ItemQueue}, and blocks
 * them.
 *
 * @param requests returns the request for an item's lock, with the configured times
 */
record ItemRunner(JobState job, Supplier<JobStore> store, TimeSource time, ApplicationState application,
		LockManager locks, Function<LockName, LeaseRequest> requests) {

	private static final Logger logger = Loggers.get(ItemRunner.class);

	/**
	 * How long an item's record is kept beyond the next scheduled time. The store then
	 * forgets items that the method no longer passes.
	 */
	private static final Duration RETENTION = Duration.ofDays(7);

	private static final Duration TIME_TO_SAVE = Duration.ofSeconds(1);

	private static final String TOO_LONG = "The item was still running at the end of its max-hold";

	/**
	 * Runs the steps of an item that are not done yet. This method blocks, and throws if
	 * the store does not answer.
	 * @param whenAStepBegins runs before each step
	 * @return the result, or {@code null} if the caller must try the item again later
	 */
	@Nullable Result run(ItemRound round, LockName item, List<ItemStep> steps, Runnable whenAStepBegins)
			throws InterruptedException {
		// Other instances run most of the items, and a query costs less than a lock
		Result seen = resultOf(this.store.get().await(this.job.repository().queryItem(item)), round, steps);
		if (seen != null) {
			return seen;
		}
		LeaseRequest request = this.requests.apply(item);
		Lease lease = LibraryRequest.run(() -> this.locks.tryAcquire(request)).orElse(null);
		if (lease == null) {
			return null;
		}
		SharedLease shared = share(lease);
		try {
			Instant deadline = deadline(request);
			Optional<Checkpoint.Saved> saved = this.store.get().await(this.job.repository().readItem(lease));
			seen = resultOf(saved, round, steps);
			return (seen != null) ? seen : runMissing(round, shared, saved, steps, deadline, whenAStepBegins);
		}
		finally {
			shared.leave();
		}
	}

	private SharedLease share(Lease lease) {
		try {
			return new SharedLease(this.locks, lease);
		}
		catch (Error ex) {
			EngineLease.discard(lease);
			throw ex;
		}
	}

	/**
	 * Returns the time at which an item that begins now counts as failed, or {@code null}
	 * if its lock has no max-hold. The deadline lies shortly before the max-hold ends, so
	 * that the failure can still be saved.
	 */
	private @Nullable Instant deadline(LeaseRequest request) {
		Duration maxHold = QuorumLockManager.internalsOf(this.locks).maxHold(request);
		return (maxHold == null) ? null
				: this.time.now().plus(maxHold).minus(Collections.min(List.of(maxHold.dividedBy(10), TIME_TO_SAVE)));
	}

	private @Nullable Result runMissing(ItemRound round, SharedLease shared, Optional<Checkpoint.Saved> saved,
			List<ItemStep> steps, @Nullable Instant deadline, Runnable begins) {
		Lease lease = shared.lease();
		ItemRecord former = saved.map((value) -> ItemRecord.parse(value.text())).orElse(null);
		ItemRecord counted = (former != null) ? countedIn(round, former) : null;
		List<ItemStep.Id> done = new ArrayList<>((counted != null) ? counted.done() : List.of());
		ScheduledRun run = scheduledRun(round, former);
		Instant startedAt = this.job.now();
		for (ItemStep step : steps) {
			if (isDone(step, done, round)) {
				continue;
			}
			lease.ensureHeld();
			begins.run();
			// The end of the step and the deadline race, and the first decides the result
			AtomicBoolean decided = new AtomicBoolean();
			CompletableFuture<Void> timeIsUp = new CompletableFuture<>();
			CompletableFuture<Void> failureSaved = timeIsUp
				.thenCompose((up) -> save(lease, round, run, startedAt, done, TOO_LONG));
			Timers.Timer timer = (deadline == null) ? null : this.time
				.schedule(Duration.between(this.time.now(), deadline), () -> giveUp(lease, decided, timeIsUp));
			Throwable failure = execute(step, shared, run);
			if (timer != null) {
				timer.cancel();
			}
			if (decided.getAndSet(true)) {
				Futures.await(failureSaved);
				return new Result(TOO_LONG, new IllegalStateException(lease.lock() + ": " + TOO_LONG), true, true);
			}
			if (!lease.isHeld() || (failure != null && this.application.isEnding())) {
				return null;
			}
			if (failure != null) {
				logFailure(this.job, lease.lock().toString(), failure);
				Futures.await(save(lease, round, run, startedAt, done, HistoryEntry.describe(failure)));
				return new Result(HistoryEntry.describe(failure), failure, true, true);
			}
			done.add(step.id());
			Futures.await(save(lease, round, run, startedAt, done, null));
		}
		return new Result(null, null, true, true);
	}

	private static @Nullable Throwable execute(ItemStep step, SharedLease shared, ScheduledRun run) {
		RunScope scope = new RunScope(run);
		try (scope) {
			shared.run(() -> {
				step.action().run();
				return step;
			});
			return null;
		}
		catch (Throwable ex) {
			return ex;
		}
	}

	/**
	 * Fails an item whose action is still running at its deadline. If that failure were
	 * not saved, one instance after the other would begin the item again.
	 */
	private void giveUp(Lease lease, AtomicBoolean decided, CompletableFuture<Void> timeIsUp) {
		if (!decided.getAndSet(true)) {
			logger.atError()
				.addKeyValue("job", this.job.name())
				.log("Item {} of {} failed. {}. Make the action faster, or raise the max-hold of its lock",
						lease.lock(), this.job.name(), TOO_LONG);
			timeIsUp.complete(null);
		}
	}

	static void logFailure(JobState job, String item, Throwable failure) {
		try {
			logWithCause(job, item, failure);
		}
		catch (StackOverflowError ex) {
			// It comes from the message of the failure, which must still be saved
			logWithCause(job, item, ex);
		}
	}

	private static void logWithCause(JobState job, String item, Throwable cause) {
		logger.atError()
			.addKeyValue("job", job.name())
			.setCause(cause)
			.log("Item {} of {} failed. It runs again in the next round, or when you run the job by hand", item,
					job.name());
	}

	private CompletableFuture<Void> save(Lease lease, ItemRound round, ScheduledRun run, Instant startedAt,
			List<ItemStep.Id> done, @Nullable String error) {
		Instant now = this.job.now();
		String instance = HistoryEntry.firstLine(this.store.get().instance(), HistoryEntry.MAX_INSTANCE_BYTES);
		ItemRecord last = new ItemRecord(new SavedRun(round.dueAt(), startedAt, now, null, instance),
				round.entry().startedAt(), run.missedSince().orElse(null), List.copyOf(done), error);
		Duration retention = RETENTION.plus(this.job.definition().pauseAfter(now));
		return RepeatedSave.start(lease, this.time, () -> this.job.repository().saveItem(lease, last, retention))
			.saved();
	}

	/**
	 * Returns the saved result of an item for a round, or {@code null} if a step still
	 * has to run.
	 */
	private @Nullable Result resultOf(Optional<Checkpoint.Saved> saved, ItemRound round, List<ItemStep> steps) {
		if (saved.isEmpty()) {
			return null;
		}
		if (StoredFormat.newerThan(SavedRun.FORMAT, saved.get().text()).isPresent()) {
			return new Result(null, null, false, true);
		}
		ItemRecord last = ItemRecord.parse(saved.get().text());
		Instant due = last.run().dueAt();
		if (due.isAfter(round.dueAt())) {
			// The run of a later round counts for this round too, unless the record only
			// seems later because a clock was far ahead
			boolean isClockWrong = due.isAfter(this.job.now().plus(SavedRun.LARGEST_SKEW))
					&& saved.get().age().toNanos() > this.time.nanos() - round.openedAtNanos();
			return isClockWrong ? null : resultInLaterRound(last, round, steps);
		}
		ItemRecord counted = countedIn(round, last);
		boolean isOver = counted != null
				&& (counted.error() != null || steps.stream().allMatch((step) -> isDone(step, counted.done(), round)));
		return (counted != null && isOver) ? new Result(counted.error(), null, false, true, counted.done().size())
				: null;
	}

	/**
	 * Returns what an item's record from a later round means for this round. The later
	 * round may have begun the item without having done all of this round's steps.
	 */
	private Result resultInLaterRound(ItemRecord last, ItemRound round, List<ItemStep> steps) {
		if (round.isRepeat()) {
			// A later run does not count as the retry of an item that has failed
			return Result.OVERTAKEN;
		}
		Instant due = last.run().dueAt();
		HistoryEntry later = this.job.view()
			.history()
			.runs()
			.stream()
			.filter((run) -> !run.dueAt().isBefore(due))
			.min(Comparator.comparing(HistoryEntry::dueAt))
			.orElse(null);
		if (last.error() != null || steps.stream().allMatch((step) -> isDone(step, last.done(), round))
				|| (later != null && later.outcome() == HistoryEntry.Outcome.SUCCEEDED)) {
			return new Result(last.error(), null, false, true);
		}
		boolean goesOn = (later != null) ? !later.hasEnded()
				: this.job.now().isBefore(last.run().endedAt().plus(SavedRun.LARGEST_SKEW));
		return goesOn ? Result.PENDING : Result.OVERTAKEN;
	}

	private static @Nullable ItemRecord countedIn(ItemRound round, ItemRecord last) {
		return last.run().dueAt().equals(round.dueAt()) ? last.in(round.entry(), round.isRepeat()) : null;
	}

	private static boolean isDone(ItemStep step, List<ItemStep.Id> done, ItemRound round) {
		return done.stream().anyMatch((other) -> step.id().matches(other, round.sites()::contains));
	}

	/**
	 * Returns the run that the item's action sees. It catches up all scheduled times
	 * since the item's own last run.
	 */
	private ScheduledRun scheduledRun(ItemRound round, @Nullable ItemRecord former) {
		if (former != null && former.run().dueAt().equals(round.dueAt())) {
			return new ScheduledRun(round.dueAt(), Optional.ofNullable(former.missedSince()));
		}
		return this.job.timing((former != null) ? JobView.EMPTY.with(former.run()) : JobView.EMPTY)
			.ofItem(round.dueAt());
	}

	/**
	 * The result of an item in a round.
	 *
	 * @param error the description of the failure, or {@code null} after a success
	 * @param failure the exception, if it was thrown on this instance
	 * @param hasRunHere whether this instance has run the item
	 * @param isSaved whether the result is final. If not, the item is tried again
	 * @param stepsSeen how many steps the item's record shows as done, if the result was
	 * read from it. Another instance may know more steps than this one
	 */
	record Result(@Nullable String error, @Nullable Throwable failure, boolean hasRunHere, boolean isSaved,
			int stepsSeen) {

		/** A later round has the item, and may still do the missing steps. */
		static final Result PENDING = new Result(null, null, false, false);

		/**
		 * A later round has taken the item, and has not done all of this round's steps.
		 */
		static final Result OVERTAKEN = new Result(RoundReport.OVERTAKEN, null, false, true);

		Result(@Nullable String error, @Nullable Throwable failure, boolean hasRunHere, boolean isSaved) {
			this(error, failure, hasRunHere, isSaved, 0);
		}

	}

}
