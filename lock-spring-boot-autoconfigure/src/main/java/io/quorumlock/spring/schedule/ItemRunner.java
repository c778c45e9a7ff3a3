package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.LossCause;
import io.quorumlock.SharedLease;
import io.quorumlock.job.RunScope;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.node.StoredFormat;
import io.quorumlock.quorum.lease.CallerLease;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the steps of an item unless an instance has done so. Each item has a lock, with
 * which its last run is saved, and the first instance to find that run older than the
 * round runs the item.
 *
 * @param requests returns the request for an item's lock, with the configured times
 */
record ItemRunner(JobState job, JobHost host, LockManager locks, Function<LockName, LeaseRequest> requests) {

	private static final Logger logger = LoggerFactory.getLogger(ItemRunner.class);

	/** The store forgets an item that has gone after this, from the next round on. */
	private static final Duration RETENTION = Duration.ofDays(7);

	/**
	 * Runs the steps that are missing. It blocks, and throws if the store does not
	 * answer.
	 * @param overlong the error of an earlier run here that has exceeded the maximum
	 * hold. It is saved as the item's result, because the item would otherwise never end
	 * @param begins is told when a step begins
	 * @return the result, or {@code null} if the item has to be looked at again
	 */
	@Nullable Result run(ItemRound round, LockName item, List<ItemStep> steps, @Nullable Result overlong, Runnable begins)
			throws InterruptedException {
		// Most items are run by others, and to look costs less than to lock
		Result seen = resultOf(read((key) -> this.host.store().query(item, key)), round, steps);
		if (seen != null) {
			return seen;
		}
		Lease lease = this.locks.tryAcquire(this.requests.apply(item)).orElse(null);
		if (lease == null) {
			return null;
		}
		SharedLease shared = new SharedLease(this.locks, lease);
		try {
			Optional<Checkpoint.Saved> saved = read((key) -> lease.checkpoint(key).readAsync());
			seen = resultOf(saved, round, steps);
			return (seen != null) ? seen : runMissing(round, shared, saved, steps, overlong, begins);
		}
		finally {
			shared.leave();
		}
	}

	private @Nullable Result runMissing(ItemRound round, SharedLease shared, Optional<Checkpoint.Saved> saved,
			List<ItemStep> steps, @Nullable Result overlong, Runnable begins) {
		Lease lease = shared.lease();
		ItemRecord former = saved.map((text) -> ItemRecord.parse(text.text())).orElse(null);
		ItemRecord counted = (former != null) ? countedIn(round, former) : null;
		List<ItemStep.Id> done = new ArrayList<>((counted != null) ? counted.done() : List.of());
		ScheduledRun run = scheduledRun(round, former);
		Instant startedAt = this.host.time().now();
		for (ItemStep step : steps) {
			if (isDone(step, done, round)) {
				continue;
			}
			String error = (overlong != null) ? overlong.error() : null;
			if (error == null) {
				lease.ensureHeld();
				begins.run();
				Throwable failure = execute(step, shared, run);
				if (!lease.isHeld()) {
					return afterLoss(lease);
				}
				if (failure != null && this.host.isEnding()) {
					return null;
				}
				if (failure != null) {
					logFailure(this.job, lease.lock().toString(), failure);
					save(lease, round, startedAt, done, PastRun.describe(failure));
					return new Result(PastRun.describe(failure), failure, true, true);
				}
				done.add(step.id());
			}
			save(lease, round, startedAt, done, error);
			if (overlong != null) {
				return new Result(error, overlong.failure(), true, true);
			}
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

	/** An item that has lost its lease is repeated, unless it has run for too long. */
	private @Nullable Result afterLoss(Lease lease) {
		try {
			lease.ensureHeld();
		}
		catch (LeaseLostException ex) {
			if (lease instanceof CallerLease held && held.lossCause() == LossCause.HELD_TOO_LONG) {
				logFailure(this.job, lease.lock().toString(), ex);
				return new Result(PastRun.describe(ex), ex, true, false);
			}
		}
		return null;
	}

	static void logFailure(JobState job, String item, Throwable failure) {
		logger.atError().addKeyValue("job", job.name()).setCause(failure).log("Item {} of {} failed", item, job.name());
	}

	private void save(Lease lease, ItemRound round, Instant startedAt, List<ItemStep.Id> done, @Nullable String error) {
		Instant now = this.host.time().now();
		String instance = PastRun.firstLine(this.host.store().instance(), PastRun.MAX_INSTANCE_BYTES);
		String text = new ItemRecord(new Run(round.dueAt(), startedAt, now, null, instance), round.entry().startedAt(),
				List.copyOf(done), error)
			.text();
		Duration retention = RETENTION.plus(this.job.job().pauseAfter(now));
		JobStore.await(
				RepeatedSave
					.start(lease, this.host.time(),
							() -> JobStore.all(this.job.keys().runs(),
									(key) -> lease.checkpoint(key).saveAsync(text, retention)))
					.saved());
	}

	private Optional<Checkpoint.Saved> read(Function<String, CompletionStage<Optional<Checkpoint.Saved>>> reader) {
		return JobView.latestRun(JobStore.await(JobStore.all(this.job.keys().runs(), reader)));
	}

	/** Returns the result that an instance has saved, or null if a step is missing. */
	private @Nullable Result resultOf(Optional<Checkpoint.Saved> saved, ItemRound round, List<ItemStep> steps) {
		if (saved.isEmpty()) {
			return null;
		}
		if (StoredFormat.newerThan(Run.FORMAT, saved.get().text()).isPresent()) {
			return new Result(null, null, false, true);
		}
		ItemRecord last = ItemRecord.parse(saved.get().text());
		Instant due = last.run().dueAt();
		if (due.isAfter(round.dueAt())) {
			// A later round covers this one, unless a clock that was far ahead saved it
			boolean isClockWrong = due.isAfter(this.host.time().now().plus(Schedule.LARGEST_SKEW))
					&& saved.get().age().toNanos() > this.host.time().nanos() - round.openedAtNanos();
			return isClockWrong ? null : resultInLaterRound(last, round, steps);
		}
		ItemRecord counted = countedIn(round, last);
		boolean isOver = counted != null
				&& (counted.error() != null || steps.stream().allMatch((step) -> isDone(step, counted.done(), round)));
		return (counted != null && isOver) ? new Result(counted.error(), null, false, true) : null;
	}

	/** The later round may have begun the item without having done all its steps. */
	private Result resultInLaterRound(ItemRecord last, ItemRound round, List<ItemStep> steps) {
		Instant due = last.run().dueAt();
		PastRun later = this.job.view()
			.history()
			.runs()
			.stream()
			.filter((run) -> !run.dueAt().isBefore(due))
			.min(Comparator.comparing(PastRun::dueAt))
			.orElse(null);
		if (last.error() != null || steps.stream().allMatch((step) -> isDone(step, last.done(), round))
				|| (later != null && later.outcome() == PastRun.Outcome.SUCCEEDED)) {
			return new Result(last.error(), null, false, true);
		}
		boolean goesOn = (later != null) ? !later.hasEnded()
				: this.host.time().now().isBefore(last.run().endedAt().plus(Schedule.LARGEST_SKEW));
		return goesOn ? Result.PENDING : Result.OVERTAKEN;
	}

	private static @Nullable ItemRecord countedIn(ItemRound round, ItemRecord last) {
		return last.run().dueAt().equals(round.dueAt()) ? last.in(round.entry(), round.isRepeat()) : null;
	}

	private static boolean isDone(ItemStep step, List<ItemStep.Id> done, ItemRound round) {
		return done.stream().anyMatch((other) -> step.id().matches(other, round.sites()::contains));
	}

	/** An item's run stands for all rounds since the item's own last run. */
	private ScheduledRun scheduledRun(ItemRound round, @Nullable ItemRecord former) {
		if (former != null && former.run().dueAt().equals(round.dueAt())) {
			return new ScheduledRun(round.dueAt(), Optional.ofNullable(round.entry().missedSince()));
		}
		return this.job.timing((former != null) ? JobView.EMPTY.with(former.run()) : JobView.EMPTY)
			.ofItem(round.dueAt());
	}

	/**
	 * What has become of an item.
	 *
	 * @param error the description of the failure, or {@code null} after a success
	 * @param failure the exception, if it was thrown on this instance
	 * @param isSaved whether the other instances can see the result
	 */
	record Result(@Nullable String error, @Nullable Throwable failure, boolean hasRunHere, boolean isSaved) {

		/** A later round has the item, and may still do the missing steps. */
		static final Result PENDING = new Result(null, null, false, false);

		/**
		 * A later round has taken the item, and has not done all of this round's steps.
		 */
		static final Result OVERTAKEN = new Result("A later round has taken the item, and did not finish its steps",
				null, false, true);

	}

}
