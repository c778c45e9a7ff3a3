package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a look at the store, one at a time. Anybody can ask for the next look, and the
 * earliest wish counts. Thread-safe.
 */
final class LookTimer {

	private final TimeSource time;

	private final Supplier<CompletableFuture<Duration>> look;

	private Timers.@Nullable Timer timer;

	private long firesAt;

	private boolean started;

	private boolean closed;

	private boolean looking;

	/** How soon after the look that is under way somebody wants the next one. */
	private @Nullable Duration wanted;

	/**
	 * Creates a timer that is not started yet.
	 * @param look begins a look, which completes with the time until the next one
	 */
	LookTimer(TimeSource time, Supplier<CompletableFuture<Duration>> look) {
		this.time = time;
		this.look = look;
	}

	/** Lets wishes count from now on, and returns whether they did not before. */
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
