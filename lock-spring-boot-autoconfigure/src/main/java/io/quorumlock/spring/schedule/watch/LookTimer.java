package io.quorumlock.spring.schedule.watch;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * The timer of a {@link JobWatch}. It repeats a look at the store, and never runs two
 * looks at the same time. Any thread can request the next look, and the earliest
 * requested time wins. Thread-safe.
 */
final class LookTimer {

	private final TimeSource time;

	private final Supplier<CompletableFuture<Duration>> look;

	private Timers.@Nullable Timer timer;

	private long firesAt;

	private boolean started;

	private boolean closed;

	private boolean looking;

	/** The shortest delay that was requested during the look that is in progress. */
	private @Nullable Duration wanted;

	/**
	 * Creates a timer that is not started yet.
	 * @param look begins a look, which completes with the time until the next one
	 */
	LookTimer(TimeSource time, Supplier<CompletableFuture<Duration>> look) {
		this.time = time;
		this.look = look;
	}

	/** Starts to accept requests, and returns whether this is the first start. */
	synchronized boolean start() {
		boolean first = !this.started;
		this.started = true;
		return first;
	}

	synchronized void lookIn(Duration delay) {
		if (!this.started || this.closed) {
			return;
		}
		if (this.looking) {
			this.wanted = (this.wanted != null && this.wanted.compareTo(delay) < 0) ? this.wanted : delay;
			return;
		}
		long at = this.time.nanos() + delay.toNanos();
		if (this.timer != null) {
			if (this.firesAt - at <= 0) {
				return;
			}
			this.timer.cancel();
		}
		this.firesAt = at;
		this.timer = this.time.schedule(delay, this::fire);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void fire() {
		synchronized (this) {
			if (this.looking || this.closed) {
				return;
			}
			this.looking = true;
			this.timer = null;
		}
		this.look.get().thenAccept(this::end);
	}

	private synchronized void end(Duration delay) {
		lookIn(delay);
		Duration next = Objects.requireNonNullElse(this.wanted, delay);
		this.wanted = null;
		this.looking = false;
		lookIn(next);
	}

	synchronized void close() {
		this.closed = true;
		if (this.timer != null) {
			this.timer.cancel();
		}
	}

}
