package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockException;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.SharedLease;
import io.quorumlock.job.RunScope;
import io.quorumlock.node.StoredFormat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One due time of a job with items. Each item has a lock, with which its last run is
 * saved: the first instance to find that older than the round runs the item. Thread-safe.
 */
record ItemRound(JobState job, Instant dueAt, long openedAtNanos, ScheduledRuns runs, LockManager locks,
		AtomicBoolean hasWorked, AtomicBoolean hasFailed) {

	private static final Logger logger = LoggerFactory.getLogger(ItemRound.class);

	/**
	 * After which the nodes forget an item that has gone, counted from the next due time.
	 */
	private static final Duration RETENTION = Duration.ofDays(7);

	/**
	 * The present round, which this call opens if it is due; {@code null} if there is
	 * none to take part in.
	 */
	static @Nullable ItemRound join(JobState job, Trigger trigger, ScheduledRuns runs, LockManager locks) {
		ScheduledLease opened = new ScheduledCall(runs, job, trigger).acquire(LockName.ofJob(job.job().name()),
				() -> runs.store().lock(job.job()));
		if (opened != null) {
			opened.close();
		}
		Run.Last last = job.last(runs.nanos());
		if (last == null || (opened == null && job.awaitsResume().get())) {
			return null;
		}
		Instant next = job.job().next(last, runs.now());
		if (next != null && next.isAfter(runs.now()) && !job.job().isCron()) {
			// Spring counts from the start of each instance, so the first one would do
			// all the work
			runs.plan(job, next);
		}
		// A start is no due time for items that have come since the last round
		boolean isOver = opened == null && trigger == Trigger.START
				&& runs.store()
					.history(job)
					.handle((history, failure) -> failure == null && !history.runs().isEmpty()
							&& history.runs().get(0).duration() != null)
					.join();
		return isOver ? null : new ItemRound(job, last.run().dueAt(), runs.nanos() - last.age().toNanos(), runs, locks,
				new AtomicBoolean(), new AtomicBoolean());
	}

	/**
	 * Runs an item unless an instance has done so. Answers {@code false} if it has to be
	 * looked at again.
	 */
	boolean runOnce(LockName item, Runnable action) throws InterruptedException {
		String key = this.job.job().name();
		// Most items are run by others, and to look costs less than to lock
		if (isCovered(JobStore.await(this.runs.store().query(item, key)))) {
			return true;
		}
		Lease lease = this.locks.tryAcquire(LeaseRequest.of(item)).orElse(null);
		if (lease == null) {
			return false;
		}
		SharedLease shared = new SharedLease(this.locks, lease);
		try {
			Optional<Checkpoint.Saved> saved = lease.checkpoint(key).read();
			if (isCovered(saved)) {
				return true;
			}
			Instant startedAt = this.runs.now();
			this.hasWorked.set(true);
			lease.ensureHeld();
			RunScope scope = new RunScope(
					this.job.job().runAfter(saved.map(Run.Last::of).map(Run.Last::run).orElse(null), this.dueAt));
			try (scope) {
				shared.run(() -> {
					action.run();
					return item;
				});
			}
			catch (Throwable ex) {
				if (this.runs.isEnding()) {
					return false;
				}
				failed(item.toString(), ex);
			}
			save(lease, new Run(this.dueAt, startedAt, this.runs.now(), null, this.runs.instance()));
			return true;
		}
		finally {
			shared.leave();
		}
	}

	/** The history names the first item that fails. */
	void failed(String item, Throwable failure) {
		String name = this.job.job().name();
		logger.atError().addKeyValue("job", name).setCause(failure).log("Item {} of {} failed", item, name);
		if (this.hasFailed.compareAndSet(false, true)) {
			record((run) -> run.dueAt().equals(this.dueAt) && run.error() == null,
					(run) -> run.ended(null, PastRun.Outcome.FAILED, item + ": " + PastRun.describe(failure)));
		}
	}

	private void save(Lease lease, Run run) {
		Duration retention = RETENTION.plus(this.job.job().pauseAfter(run.endedAt()));
		JobStore.await(run.save(lease.checkpoint(this.job.job().name()), retention, () -> true).toCompletableFuture());
	}

	/**
	 * A later due time covers this round, unless a clock that was far ahead saved it
	 * before.
	 */
	private boolean isCovered(Optional<Checkpoint.Saved> saved) {
		if (saved.isEmpty() || StoredFormat.newerThan(Run.FORMAT, saved.get().text()).isPresent()) {
			return saved.isPresent();
		}
		Instant due = Run.parse(saved.get().text()).dueAt();
		boolean isClockWrong = isFarAhead(due) && saved.get().age().toNanos() > this.runs.nanos() - this.openedAtNanos;
		return due.equals(this.dueAt) || (due.isAfter(this.dueAt) && !isClockWrong);
	}

	/** Not if a slow call comes with a round that is over. */
	boolean follows(ItemRound other) {
		return this.dueAt.isAfter(other.dueAt) || (this.dueAt.isBefore(other.dueAt) && isFarAhead(other.dueAt));
	}

	private boolean isFarAhead(Instant due) {
		return due.isAfter(this.runs.now().plus(Schedule.LARGEST_SKEW));
	}

	/**
	 * All items have had their run for the rounds before a time. This one lasts longer if
	 * it has got more items since its end.
	 */
	void endThoseBefore(Instant limit) {
		record((run) -> run.dueAt().isBefore(limit)
				&& (run.duration() == null || (run.dueAt().equals(this.dueAt) && this.hasWorked.get())),
				(run) -> run.ended(this.runs.now(),
						(run.error() == null) ? PastRun.Outcome.SUCCEEDED : PastRun.Outcome.FAILED, run.error()));
	}

	private void record(Predicate<PastRun> which, UnaryOperator<PastRun> how) {
		try (Lease lease = this.runs.store().lock(this.job.job())) {
			Checkpoint saved = lease.checkpoint(RunHistory.key(this.job.job()));
			this.job.save(RunHistory.of(saved.read()).change(which, how), lease).toCompletableFuture().join();
		}
		catch (LockException ex) {
			logger.debug("The history of {} was not saved", this.job.job().name(), ex);
		}
	}

}
