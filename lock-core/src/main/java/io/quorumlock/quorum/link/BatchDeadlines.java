package io.quorumlock.quorum.link;

import java.util.ArrayDeque;
import java.util.Queue;

import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the deadlines of the exchanges that are under way, and reports three kinds of
 * lateness:
 * <ul>
 * <li>An exchange is <em>overdue</em> when the node timeout has passed since it was sent.
 * Its answer is still expected.
 * <li>It has <em>expired</em> when the node has been silent for the store timeout.
 * <li>It is <em>lost</em> when the node has answered a later exchange instead.
 * </ul>
 * <p>
 * Exchanges become overdue in the order in which they were sent. One timer for the oldest
 * exchange is therefore enough, and each exchange costs only an entry in a queue. Only
 * the engine thread uses this class.
 */
final class BatchDeadlines {

	private final Ticker ticker;

	private final Timers timers;

	private final LatencyEstimate estimate;

	private final long storeTimeoutNanos;

	private final OverloadRules rules;

	private final Listener listener;

	/** The exchanges that are not yet overdue, oldest first. */
	private final Queue<BatchExchange> recent = new ArrayDeque<>();

	private final Queue<BatchExchange> overdue = new ArrayDeque<>();

	private Timers.@Nullable Timer timer;

	private long dueAt;

	/** Whether the timer was postponed once because the engine thread was delayed. */
	private boolean putOff;

	private long lastAnswerAt;

	/** Exchanges with a number below this value will not be answered any more. */
	private long lostBelow;

	BatchDeadlines(Ticker ticker, Timers timers, LatencyEstimate estimate, long storeTimeoutNanos, OverloadRules rules,
			Listener listener) {
		this.ticker = ticker;
		this.timers = timers;
		this.estimate = estimate;
		this.storeTimeoutNanos = storeTimeoutNanos;
		this.rules = rules;
		this.listener = listener;
		this.lastAnswerAt = ticker.nanos();
	}

	/**
	 * Starts to track the deadlines of an exchange. The timer of an earlier exchange is
	 * reused if possible, because a timer for each exchange would cost more than the
	 * exchange itself.
	 */
	void add(BatchExchange exchange) {
		oldest(this.recent);
		this.recent.add(exchange);
		startWithin(exchange.sentAt(), this.estimate.timeoutNanos());
	}

	/** Records that the node has answered an exchange. */
	void heard(long now) {
		this.lastAnswerAt = now;
	}

	/** Gives up the overdue exchanges that were sent before the answered exchange. */
	void overtakenBy(BatchExchange answered) {
		this.lostBelow = Math.max(this.lostBelow, answered.number());
		for (BatchExchange next = oldest(this.overdue); next != null && isLost(next); next = oldest(this.overdue)) {
			this.listener.lost(next);
		}
	}

	private void startWithin(long now, long delayNanos) {
		if (this.timer == null || this.dueAt - now > delayNanos) {
			if (this.timer != null) {
				this.timer.cancel();
			}
			this.dueAt = now + delayNanos;
			this.timer = this.timers.schedule(delayNanos, this::due);
		}
	}

	private void due() {
		this.timer = null;
		long now = this.ticker.nanos();
		long timeout = this.estimate.timeoutNanos();
		boolean waits = oldest(this.recent) != null || oldest(this.overdue) != null;
		this.putOff = waits && !this.putOff && now - this.dueAt > timeout / 2;
		if (this.putOff) {
			// The engine thread was delayed, so answers may be waiting to be read
			startWithin(now, timeout / 4);
			return;
		}
		long storeTimeout = Math.max(this.storeTimeoutNanos, timeout);
		giveUpOverdue(now, storeTimeout);
		for (BatchExchange next = oldest(this.recent); next != null; next = oldest(this.recent)) {
			long left = next.sentAt() + timeout - now;
			if (left > 0) {
				startWithin(now, left);
				break;
			}
			this.overdue.add(this.recent.remove());
			giveUpOverdue(now, storeTimeout);
			if (!next.isComplete()) {
				this.listener.overdue(next, silentNanos(next, now) >= timeout);
			}
		}
		BatchExchange oldest = oldest(this.overdue);
		if (oldest != null) {
			startWithin(now, storeTimeout - silentNanos(oldest, now));
		}
	}

	private void giveUpOverdue(long now, long storeTimeout) {
		for (BatchExchange next = oldest(this.overdue); next != null; next = oldest(this.overdue)) {
			if (isLost(next)) {
				this.listener.lost(next);
			}
			else if (silentNanos(next, now) >= storeTimeout) {
				this.listener.expired(next);
			}
			else {
				return;
			}
		}
	}

	private boolean isLost(BatchExchange exchange) {
		return exchange.number() < this.lostBelow;
	}

	/** Returns how long the node has been silent while it owes this answer. */
	long silentNanos(BatchExchange exchange, long now) {
		return now - this.rules.silentSince(exchange.sentAt(), this.lastAnswerAt);
	}

	/** Drops the completed exchanges at the head of a queue, and returns the next one. */
	private static @Nullable BatchExchange oldest(Queue<BatchExchange> exchanges) {
		while (!exchanges.isEmpty() && exchanges.element().isComplete()) {
			exchanges.remove();
		}
		return exchanges.peek();
	}

	/** Receives the exchanges that are not answered in time. */
	interface Listener {

		/**
		 * Called when an answer is late but still expected.
		 * @param silent whether the node has also answered nothing else for a node
		 * timeout
		 */
		void overdue(BatchExchange exchange, boolean silent);

		/**
		 * Called when the node has been silent for too long. The implementation must
		 * complete the exchange.
		 */
		void expired(BatchExchange exchange);

		/**
		 * Called when the request or its answer was lost on the way. The implementation
		 * must complete the exchange.
		 */
		void lost(BatchExchange exchange);

	}

}
