package io.quorumlock.quorum.link;

import java.util.ArrayDeque;
import java.util.Queue;

import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Watches the exchanges that are under way, with two different times. An exchange is
 * <em>overdue</em> when the node timeout has passed since it was sent. It is <em>given
 * up</em> when the node has been silent for as long as the link is patient, or has
 * answered a later exchange instead.
 * <p>
 * Answers come in the order of the requests, so one timer for the oldest exchange is
 * enough, and each exchange costs only an entry in a queue. Used on the engine's thread
 * only.
 */
final class Deadlines {

	private final Ticker ticker;

	private final Timers timers;

	private final LatencyEstimate estimate;

	private final long patienceNanos;

	private final OverloadRules rules;

	private final Listener listener;

	private final Queue<Exchange> recent = new ArrayDeque<>();

	private final Queue<Exchange> overdue = new ArrayDeque<>();

	private Timers.@Nullable Timer timer;

	private long dueAt;

	/** Whether the timer was put off once because this thread itself was delayed. */
	private boolean putOff;

	private long lastAnswerAt;

	/** The exchanges with a lower number will not be answered any more. */
	private long lostBelow;

	Deadlines(Ticker ticker, Timers timers, LatencyEstimate estimate, long patienceNanos, OverloadRules rules,
			Listener listener) {
		this.ticker = ticker;
		this.timers = timers;
		this.estimate = estimate;
		this.patienceNanos = patienceNanos;
		this.rules = rules;
		this.listener = listener;
		this.lastAnswerAt = ticker.nanos();
	}

	/**
	 * An exchange is being sent. The timer of the one before usually serves for it as
	 * well, answered or not: a timer for each would cost more than the exchange.
	 */
	void add(Exchange exchange) {
		oldest(this.recent);
		this.recent.add(exchange);
		startWithin(exchange.sentAt(), this.estimate.timeoutNanos());
	}

	/** The node has answered something. */
	void heard(long now) {
		this.lastAnswerAt = now;
	}

	/** The node has answered an exchange, so it will not answer earlier ones. */
	void overtakenBy(Exchange answered) {
		this.lostBelow = Math.max(this.lostBelow, answered.number());
		for (Exchange next = oldest(this.overdue); next != null && isLost(next); next = oldest(this.overdue)) {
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
			// This thread itself was delayed, so answers may be waiting to be read.
			startWithin(now, timeout / 4);
			return;
		}
		long patience = Math.max(this.patienceNanos, timeout);
		giveUpOverdue(now, patience);
		for (Exchange next = oldest(this.recent); next != null; next = oldest(this.recent)) {
			long left = next.sentAt() + timeout - now;
			if (left > 0) {
				startWithin(now, left);
				break;
			}
			this.overdue.add(this.recent.remove());
			giveUpOverdue(now, patience);
			if (!next.isComplete()) {
				this.listener.overdue(next, silentNanos(next, now) >= timeout);
			}
		}
		Exchange oldest = oldest(this.overdue);
		if (oldest != null) {
			startWithin(now, patience - silentNanos(oldest, now));
		}
	}

	private void giveUpOverdue(long now, long patience) {
		for (Exchange next = oldest(this.overdue); next != null; next = oldest(this.overdue)) {
			if (isLost(next)) {
				this.listener.lost(next);
			}
			else if (silentNanos(next, now) >= patience) {
				this.listener.expired(next);
			}
			else {
				return;
			}
		}
	}

	private boolean isLost(Exchange exchange) {
		return exchange.number() < this.lostBelow;
	}

	/** For how long the node has been silent although it owes an answer. */
	long silentNanos(Exchange exchange, long now) {
		return now - this.rules.silentSince(exchange.sentAt(), this.lastAnswerAt);
	}

	/** The oldest exchange of a queue that is neither answered nor given up. */
	private static @Nullable Exchange oldest(Queue<Exchange> exchanges) {
		while (!exchanges.isEmpty() && exchanges.element().isComplete()) {
			exchanges.remove();
		}
		return exchanges.peek();
	}

	/** Is told about exchanges that are not answered in time. */
	interface Listener {

		/**
		 * The answer is late, but still expected.
		 * @param silent whether the node has answered nothing else for a timeout either
		 */
		void overdue(Exchange exchange, boolean silent);

		/** The node has been silent for too long. Must complete the exchange. */
		void expired(Exchange exchange);

		/** The request or its answer was lost on the way. Must complete the exchange. */
		void lost(Exchange exchange);

	}

}
