package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.schedule.timing.JobTiming;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Says when a {@link JobPoller} has to poll the store, judging by what this instance
 * knows. There are two reasons for a poll: the polling interval has ended, or the job
 * should have run by now. Times are those of the monotonic clock. Thread-safe.
 */
final class PollSchedule {

	/** The polling interval while nothing is expected to happen. */
	private static final Duration IDLE = Duration.ofSeconds(15);

	/**
	 * The polling interval for a job that runs elsewhere, for a job that is due but
	 * cannot be called here, and for a job with items, whose rounds other instances may
	 * open.
	 */
	static final Duration ATTENTIVE = Duration.ofSeconds(3);

	/**
	 * The polling interval while this instance waits for items, for a resume or for the
	 * store.
	 */
	static final Duration WAITING = Duration.ofSeconds(1);

	/**
	 * For how long a due job is left to the instance that ran it last. Without that, all
	 * instances would race for each run of a rate or a delay.
	 */
	private static final Duration HEAD_START = Duration.ofMillis(500);

	private final JobState job;

	private final Supplier<JobStore> store;

	private final Ticker time;

	private final PollBatcher batcher;

	private final BooleanSupplier hasItems;

	/** Tells whether an extra call is waiting for a thread of the scheduler. */
	private final BooleanSupplier isCallQueued;

	private volatile long polledAt;

	/**
	 * When a call first left the job to another instance since the last poll, if one has.
	 */
	private final AtomicReference<@Nullable Long> yieldedAt = new AtomicReference<>();

	PollSchedule(JobState job, Supplier<JobStore> store, Ticker time, PollBatcher batcher, BooleanSupplier hasItems,
			BooleanSupplier isCallQueued) {
		this.job = job;
		this.store = store;
		this.time = time;
		this.batcher = batcher;
		this.hasItems = hasItems;
		this.isCallQueued = isCallQueued;
	}

	void pollBegins() {
		this.polledAt = this.time.nanos();
		this.yieldedAt.set(null);
	}

	/**
	 * Puts off the next poll, because another instance seems to run the job.
	 */
	void leaveTimeForOtherInstance() {
		this.yieldedAt.compareAndSet(null, this.time.nanos());
	}

	/** Returns the time of the next poll, which is never in the past. */
	long next() {
		long now = this.time.nanos();
		long poll = this.batcher.after(now, interval());
		Duration left = untilMissed(now);
		if (left.compareTo(Duration.ZERO) <= 0) {
			// The job is due, but this instance cannot call it now
			Duration interval = isHeldUpHere() ? this.batcher.relaxed(ATTENTIVE) : ATTENTIVE;
			left = Duration.ofNanos(this.batcher.after(now, interval) - now);
		}
		return (left.compareTo(Duration.ofNanos(poll - now)) < 0) ? now + left.toNanos() : poll;
	}

	/**
	 * Returns whether there is a reason to poll now. A planned poll loses its reason if a
	 * call has meanwhile run the job, or has seen its run.
	 */
	boolean isNeeded() {
		long now = this.time.nanos();
		return this.batcher.after(this.polledAt, interval()) - now <= 0
				|| untilMissed(now).compareTo(Duration.ZERO) <= 0;
	}

	private Duration interval() {
		boolean isWaiting = this.job.pauses().current() != null || this.hasItems.getAsBoolean();
		return this.batcher.relaxed(isWaiting ? WAITING : idleInterval());
	}

	/** Returns whether a further poll would not bring a due run any closer. */
	private boolean isHeldUpHere() {
		TaskHandle handle = this.job.origin().handle();
		return handle == null || handle.timing().notBefore().isAfter(this.job.now())
				|| this.job.pauses().current() != null || this.isCallQueued.getAsBoolean();
	}

	private Duration idleInterval() {
		return this.job.declaredLock().hasRounds() ? ATTENTIVE : IDLE;
	}

	/** Returns the time until this instance has to check that the job has run. */
	private Duration untilMissed(long now) {
		JobTiming timing = this.job.timing(this.job.view());
		Instant at = missedAt(timing);
		if (at == null || (this.job.isBusy() && timing.view().history().isRunning())) {
			return IDLE;
		}
		Duration left = Duration.between(timing.now(), at);
		Long yielded = this.yieldedAt.get();
		return (yielded == null) ? left
				: Collections.max(List.of(left, Duration.ofNanos(this.batcher.after(yielded, ATTENTIVE) - now)));
	}

	private @Nullable Instant missedAt(JobTiming timing) {
		Instant next = timing.next();
		Instant at = timing.callAt(false);
		if (at == null) {
			return (next != null) ? next.plus(ATTENTIVE) : null;
		}
		SavedRun.Last last = timing.view().last();
		if (next == null || at.isBefore(next) || last == null
				|| last.run().instance().equals(this.store.get().instance())) {
			return at;
		}
		return Collections
			.max(List.of(at, next.plus(this.job.declaredLock().hasRounds() ? Duration.ZERO : HEAD_START)));
	}

}
