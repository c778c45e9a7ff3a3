package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.quorumlock.spring.time.Futures;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * The timer of a {@link JobPoller}. It repeats a poll of the store, and never runs two
 * polls at the same time. Any thread can plan or request the next poll, and the earliest
 * time wins. A <em>requested</em> poll always takes place, and a <em>planned</em> poll
 * only if the {@link PollSchedule} still has a reason for it. Thread-safe.
 */
final class PollTimer {

	private final TimeSource time;

	private final PollBatcher batcher;

	private final PollSchedule plan;

	private final Supplier<CompletableFuture<?>> poll;

	private Timers.@Nullable Timer timer;

	private long firesAt;

	private boolean started;

	private boolean closed;

	private boolean polling;

	/** The earliest time that was requested since the last poll began. */
	private @Nullable Long requestedAt;

	/**
	 * Creates a timer that is not started yet.
	 * @param poll begins a poll, and completes when it has ended
	 */
	PollTimer(TimeSource time, PollBatcher batcher, PollSchedule plan, Supplier<CompletableFuture<?>> poll) {
		this.time = time;
		this.batcher = batcher;
		this.plan = plan;
		this.poll = poll;
	}

	/** Starts to accept requests, and returns whether this is the first start. */
	synchronized boolean start() {
		boolean first = !this.started;
		this.started = true;
		return first;
	}

	synchronized boolean isStarted() {
		return this.started;
	}

	/** Requests a poll. */
	synchronized void pollIn(Duration delay) {
		long at = this.time.nanos() + delay.toNanos();
		if (this.requestedAt == null || at - this.requestedAt < 0) {
			this.requestedAt = at;
		}
		fireBy(at);
	}

	/** Plans the next poll. */
	void plan() {
		fireBy(this.plan.next());
	}

	private synchronized void fireBy(long latest) {
		long at = (this.requestedAt != null && this.requestedAt - latest < 0) ? this.requestedAt : latest;
		Timers.Timer former = this.timer;
		if (!this.started || this.closed || this.polling || (former != null && this.firesAt - at <= 0)) {
			return;
		}
		// If the heap is full, the former timer keeps the polls going
		this.timer = this.batcher.schedule(at, this::fire);
		this.firesAt = at;
		if (former != null) {
			former.cancel();
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void fire() {
		boolean isRequested;
		synchronized (this) {
			if (this.polling || this.closed) {
				return;
			}
			this.polling = true;
			this.timer = null;
			isRequested = this.requestedAt != null && this.requestedAt - this.firesAt <= 0;
		}
		Futures.attempt(() -> (isRequested || this.plan.isNeeded()) ? begin() : CompletableFuture.completedFuture(null))
			.whenComplete(Futures.settingTimers(this.time, (done, failure) -> end()));
	}

	private CompletableFuture<?> begin() {
		synchronized (this) {
			this.requestedAt = null;
		}
		this.plan.pollBegins();
		return this.poll.get();
	}

	private void end() {
		synchronized (this) {
			this.polling = false;
		}
		try {
			plan();
		}
		catch (RuntimeException ex) {
			// A poll meets the same error, and logs it
			pollIn(PollSchedule.WAITING);
		}
	}

	synchronized void close() {
		this.closed = true;
		if (this.timer != null) {
			this.timer.cancel();
		}
	}

}
