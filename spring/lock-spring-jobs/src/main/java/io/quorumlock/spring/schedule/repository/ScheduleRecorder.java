package io.quorumlock.spring.schedule.repository;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.LockName;
import io.quorumlock.node.StoredFormat;
import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.schedule.stored.ScheduleInForce;
import io.quorumlock.spring.schedule.stored.ShortDigest;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.time.Futures;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * Records in the store with which schedule this instance runs a job, and learns since
 * when that schedule has been in force. Without the record, a changed cron expression
 * would look as if its past times had been missed. A job gets a new register whenever its
 * schedule changes. Thread-safe.
 */
public final class ScheduleRecorder {

	/** The time after which a rolling update is assumed to be over. */
	static final Duration ROLLOUT = Duration.ofMinutes(15);

	/**
	 * The time that instances get to restore a pause after the store has lost its data.
	 */
	private static final Duration RECOVERY = Duration.ofSeconds(3);

	static final String KEY = "schedule";

	/** The marker that is saved as the schedule during a rolling update from ShedLock. */
	private static final String BESIDE_SHEDLOCK = "shedlock";

	private final JobStateRepository repository;

	private final JobDefinition job;

	private final JobLock lock;

	private final InstantSource clock;

	private final Instant startedAt;

	/**
	 * Whether this instance knows of an earlier schedule, even if the store has lost it.
	 */
	private volatile boolean isChange;

	private final AtomicReference<@Nullable CompletableFuture<ScheduleInForce.Entry>> entry = new AtomicReference<>();

	public ScheduleRecorder(JobStateRepository repository, JobDefinition job, JobLock lock, InstantSource clock,
			boolean isChange) {
		this.repository = repository;
		this.job = job;
		this.lock = lock;
		this.clock = clock;
		this.isChange = isChange;
		this.startedAt = clock.instant();
	}

	/**
	 * Records the schedule, unless that has been done or is in progress. After a failure,
	 * the next call tries again.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	public CompletableFuture<?> register() {
		CompletableFuture<ScheduleInForce.Entry> begun = new CompletableFuture<>();
		CompletableFuture<ScheduleInForce.Entry> result = Objects.requireNonNull(this.entry
			.updateAndGet((former) -> (former == null || former.isCompletedExceptionally()) ? begun : former));
		if (result == begun) {
			Futures.attempt(() -> change(this::started).thenAccept((inForce) -> begun.complete(inForce.current())))
				.whenComplete((done, failure) -> {
					if (failure != null) {
						begun.completeExceptionally(failure);
					}
				});
		}
		return result;
	}

	private ScheduleInForce started(@Nullable ScheduleInForce inForce) {
		if (this.job.isBesideShedLock()) {
			// The first instance without ShedLock then finds a changed schedule, and does
			// not catch up the times for which old instances have saved no run
			return new ScheduleInForce(new ScheduleInForce.Entry(BESIDE_SHEDLOCK, this.startedAt, false), null);
		}
		String schedule = this.job.isEnabled() ? ShortDigest.of(this.job.signature() + " " + this.lock.lock())
				: ScheduleInForce.DISABLED;
		ScheduleInForce result = ScheduleInForce.after(inForce, schedule, this.startedAt,
				(since) -> this.job.schedules()
					.stream()
					.flatMap((each) -> Stream.ofNullable(each.first(since)))
					.anyMatch((due) -> !due.isAfter(this.startedAt)));
		if (!result.current().isFirst()) {
			// If the store loses its data before the save, the next attempt finds no log
			this.isChange = true;
		}
		return result;
	}

	/**
	 * Completes with whether the store has only just come back from a loss of its data,
	 * which shows in a missing or freshly restored log. The job must wait then, because
	 * another instance may still have to restore a pause.
	 */
	public CompletableFuture<Boolean> isRecovering() {
		if (!this.repository.store().canBeQueried()) {
			return CompletableFuture.completedFuture(false);
		}
		return this.repository.store()
			.query(LockName.ofJob(this.repository.keys().controlOfId()), KEY)
			.thenCompose((saved) -> {
				ScheduleInForce inForce = log(saved);
				return saved.isEmpty() ? reassert().thenApply((done) -> true) : CompletableFuture.completedFuture(
						inForce != null && inForce.wasRestored() && saved.get().age().compareTo(RECOVERY) < 0);
			});
	}

	/**
	 * Records the schedule again if the store has lost it. It also does so if the log has
	 * said "disabled" for longer than a rollout takes, because the cron is then disabled
	 * only on some instances.
	 */
	public CompletableFuture<?> reassert() {
		ScheduleInForce.Entry own = known();
		Instant limit = this.clock.instant().minus(ROLLOUT);
		return (own == null) ? register() : change((inForce) -> {
			if (inForce == null) {
				return ScheduleInForce.restored(own);
			}
			return (inForce.current().schedule().equals(ScheduleInForce.DISABLED)
					&& inForce.current().since().isBefore(limit)) ? new ScheduleInForce(own, null) : inForce;
		});
	}

	/**
	 * Changes the log. It takes the control lock only if there is something to save,
	 * which is rare.
	 */
	private CompletableFuture<ScheduleInForce> change(Function<@Nullable ScheduleInForce, ScheduleInForce> how) {
		String key = this.repository.keys().controlOfId();
		return this.repository.store().query(LockName.ofJob(key), KEY).thenCompose((seen) -> {
			seen.ifPresent((found) -> this.repository.sawSchedule(found.age()));
			ScheduleInForce wanted = how.apply(log(seen));
			return isSaved(seen, wanted) ? CompletableFuture.completedFuture(wanted) : this.repository.store()
				.locked(List.of(key), (leases) -> change(leases.apply(key).checkpoint(KEY), how));
		});
	}

	private CompletableFuture<ScheduleInForce> change(Checkpoint checkpoint,
			Function<@Nullable ScheduleInForce, ScheduleInForce> how) {
		return checkpoint.readAsync().toCompletableFuture().thenCompose((saved) -> {
			ScheduleInForce wanted = how.apply(log(saved));
			return isSaved(saved, wanted) ? CompletableFuture.completedFuture(wanted)
					: checkpoint.saveAsync(wanted.text(), this.repository.retention().ofRuns())
						.thenApply((done) -> wanted);
		});
	}

	/**
	 * Returns the text with which a log is saved again. A log that was restored long ago
	 * must not look as if the store had just lost its data.
	 */
	static String renewed(String text) {
		ScheduleInForce log = ScheduleInForce.read(text);
		return (log != null && log.wasRestored()) ? new ScheduleInForce(log.current(), null).text() : text;
	}

	private static @Nullable ScheduleInForce log(Optional<Checkpoint.Saved> saved) {
		return saved.map((found) -> ScheduleInForce.read(found.text())).orElse(null);
	}

	/**
	 * Returns whether nothing needs to be saved, because the store has the wanted log or
	 * a log that a newer version has saved.
	 */
	private static boolean isSaved(Optional<Checkpoint.Saved> saved, ScheduleInForce wanted) {
		return saved.map(Checkpoint.Saved::text)
			.filter((text) -> text.equals(wanted.text()) || StoredFormat.newerThan(1, text).isPresent())
			.isPresent();
	}

	/**
	 * Returns the time before which the schedule does not apply.
	 * @return the time, or {@code null} if the schedule has applied since the last run
	 */
	public @Nullable Instant inForceSince(SavedRun.@Nullable Last last) {
		ScheduleInForce.Entry own = known();
		// With a key from an expression, a missing run may only mean that the key is new
		if (own == null || (last == null && this.lock.hasKeyExpression())) {
			return this.startedAt;
		}
		if (own.isFirst() && !this.isChange && last != null
				&& this.job.schedules().stream().anyMatch((schedule) -> schedule.mayHaveHad(last.run().dueAt()))) {
			return null;
		}
		// The clock of the instance that has saved the entry may be ahead
		return own.since().isBefore(this.startedAt) ? own.since() : this.startedAt;
	}

	private ScheduleInForce.@Nullable Entry known() {
		CompletableFuture<ScheduleInForce.Entry> result = this.entry.get();
		return (result != null && result.isDone() && !result.isCompletedExceptionally()) ? Waits.join(result) : null;
	}

}
