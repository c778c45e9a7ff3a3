package io.quorumlock.quorum.link;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Detects exchanges that are not answered in time. Answers come in the order of the
 * requests, so one timer for the oldest is enough, and each exchange costs only an entry
 * in a queue. Used on the engine's thread only.
 */
final class Deadlines {

	private final Ticker ticker;

	private final Timers timers;

	private final LatencyEstimate estimate;

	private final Consumer<Exchange> expired;

	private final Queue<Exchange> open = new ArrayDeque<>();

	private Timers.@Nullable Timer timer;

	private long dueAt;

	private boolean patient;

	Deadlines(Ticker ticker, Timers timers, LatencyEstimate estimate, Consumer<Exchange> expired) {
		this.ticker = ticker;
		this.timers = timers;
		this.estimate = estimate;
		this.expired = expired;
	}

	/**
	 * An exchange is being sent. The timer of the one before usually serves for it as
	 * well, answered or not: a timer for each would cost more than the exchange.
	 */
	void add(Exchange exchange) {
		nextOpen();
		this.open.add(exchange);
		long timeoutNanos = this.estimate.timeoutNanos();
		if (this.timer == null || this.dueAt - this.ticker.nanos() > timeoutNanos) {
			start(timeoutNanos);
		}
	}

	private void start(long delayNanos) {
		if (this.timer != null) {
			this.timer.cancel();
		}
		this.dueAt = this.ticker.nanos() + delayNanos;
		this.timer = this.timers.schedule(delayNanos, this::due);
	}

	private void due() {
		this.timer = null;
		Exchange next = nextOpen();
		long timeoutNanos = this.estimate.timeoutNanos();
		if (next != null && !this.patient && this.ticker.nanos() - this.dueAt > timeoutNanos / 2) {
			// This thread itself was delayed, so answers may be waiting to be read.
			this.patient = true;
			start(timeoutNanos / 4);
			return;
		}
		this.patient = false;
		for (; next != null; next = nextOpen()) {
			long left = next.sentAt().nanos() + timeoutNanos - this.ticker.nanos();
			if (left > 0) {
				start(left);
				return;
			}
			// May send again at once
			this.expired.accept(next);
		}
	}

	/** The oldest exchange that is neither answered nor expired. */
	private @Nullable Exchange nextOpen() {
		while (!this.open.isEmpty() && this.open.element().isComplete()) {
			this.open.remove();
		}
		return this.open.peek();
	}

}
