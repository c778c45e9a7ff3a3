package io.quorumlock.spring.listener;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.quorumlock.time.Ticker;

/**
 * The time that a container has to finish its fetched messages in a planned hand-over.
 * The last message has to end before the drain timeout does. Otherwise it would be
 * cancelled, and the next leader would have to wait for the lease to expire. Thread-safe.
 */
final class HandOverDeadline {

	private final Ticker ticker;

	private final long begunAt;

	private final AtomicLong longestMessageNanos = new AtomicLong();

	private volatile Duration timeout;

	HandOverDeadline(Ticker ticker, Duration timeout) {
		this.ticker = ticker;
		this.begunAt = ticker.nanos();
		this.timeout = timeout;
	}

	/** Shortens the hand-over, so that it ends within the given time from now. */
	void limit(Duration longest) {
		this.timeout = this.timeout.minusNanos(Math.max(0, remainingNanos() - longest.toNanos()));
	}

	void recordMessage(long nanos) {
		this.longestMessageNanos.accumulateAndGet(nanos, Math::max);
	}

	/**
	 * Returns whether another message may begin. That takes a quarter of the timeout, and
	 * somewhat more time than the slowest message has needed.
	 */
	boolean hasTimeForMessage() {
		long longest = this.longestMessageNanos.get();
		return remainingNanos() > Math.max(this.timeout.toNanos() / 4, longest + longest / 4);
	}

	/**
	 * Returns whether a call of the listener seems to hang. That is so if it has held up
	 * the hand-over for the given time, and for twice as long as the slowest message. A
	 * call that the hand-over itself has admitted must also end shortly before the
	 * timeout.
	 */
	boolean isOverdue(long callBegunAt, Duration timeout) {
		boolean admitted = callBegunAt - this.begunAt > 0;
		long waited = this.ticker.nanos() - (admitted ? callBegunAt : this.begunAt);
		return waited >= Math.max(timeout.toNanos(), 2 * this.longestMessageNanos.get())
				|| (admitted && remainingNanos() < this.timeout.toNanos() / 16);
	}

	boolean hasTimedOut() {
		return remainingNanos() <= 0;
	}

	private long remainingNanos() {
		return this.timeout.toNanos() - (this.ticker.nanos() - this.begunAt);
	}

}
