package io.quorumlock.quorum.link;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.status.NodeStatistics;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Judges whether a node is prompt, slow or down, and keeps its statistics. The
 * {@link NodeLink} reports the outcome of each exchange here, and asks before it sends.
 * The package documentation describes the states.
 */
final class NodeCondition {

	private static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final LeaseNode node;

	private final LinkSettings settings;

	private final Ticker ticker;

	private final NodeCircuitBreaker breaker;

	private final FailureDetector failureDetector;

	private final LongAdder answered = new LongAdder();

	private final LongAdder answerNanos = new LongAdder();

	private final LongAdder failed = new LongAdder();

	private final LongAdder skipped = new LongAdder();

	/** Whether the node failed the latest status query or opening of a session. */
	private volatile boolean unable;

	/** The latency of the last answer, or -1 before the first answer. */
	private volatile long latencyNanos = -1;

	/** When the last answer came, on the monotonic clock. */
	private long answeredAt;

	/** Whether the node has missed an answer, and has answered nothing since. */
	private boolean isAbsent;

	private long absentSince;

	private Runnable onFailure = () -> {
	};

	NodeCondition(LeaseNode node, LinkSettings settings, Ticker ticker, FailureDetector failureDetector) {
		this.node = node;
		this.settings = settings;
		this.ticker = ticker;
		this.answeredAt = ticker.nanos();
		this.failureDetector = failureDetector;
		this.breaker = new NodeCircuitBreaker(node.name(), settings, ticker);
	}

	/** Sets the listener that runs when the node begins to be absent or unable. */
	void onFailure(Runnable listener) {
		this.onFailure = listener;
	}

	/** Forgets past failures when the node has a new connection. */
	void connected() {
		this.breaker.reset();
		this.failureDetector.ended();
	}

	String breakerState() {
		return this.breaker.state();
	}

	/** Returns how long the last answer took, or {@code null} before the first answer. */
	@Nullable Duration latency() {
		long nanos = this.latencyNanos;
		return (nanos >= 0) ? Duration.ofNanos(nanos) : null;
	}

	/** Returns when the last answer came, on the monotonic clock. */
	long answeredAt() {
		return this.answeredAt;
	}

	/**
	 * Returns for how long the node has been silent or without a connection, or -1 if it
	 * has missed no answer. Only an answer ends that time, and a new connection does not.
	 */
	long absentNanos() {
		return this.isAbsent ? this.ticker.nanos() - this.absentSince : -1;
	}

	private void absentFor(long nanos) {
		if (!this.isAbsent) {
			this.isAbsent = true;
			this.absentSince = this.ticker.nanos() - nanos;
			this.onFailure.run();
		}
	}

	/** Returns whether the connection was idle so long that it may have been dropped. */
	boolean mayBeStale() {
		return this.latencyNanos >= 0 && this.ticker.nanos() - this.answeredAt > STALE_NANOS;
	}

	/** Returns whether the node can be expected to vote within the node timeout. */
	boolean isPrompt() {
		return this.node.connected() && !this.unable && !this.failureDetector.lasts() && this.breaker.isClosed()
				&& this.latencyNanos <= this.settings.timeout().toNanos();
	}

	/** Returns whether the node has been silent for the store timeout. */
	boolean isDown() {
		return this.failureDetector.meansDown() && this.node.connected();
	}

	/** Returns the statistics of the calls so far. Any thread may call this method. */
	NodeStatistics statistics(boolean quarantined) {
		boolean isUsable = this.node.connected() && !this.unable && !this.node.refusesRequests();
		return new NodeStatistics(this.node.name(), this.answered.sum(), Duration.ofNanos(this.answerNanos.sum()),
				this.failed.sum(), this.skipped.sum(), latency(), isUsable, breakerState(), quarantined);
	}

	boolean isBreakerClosed() {
		return this.breaker.isClosed();
	}

	/** Asks the circuit breaker for permission to send one batch. */
	boolean breakerPermits() {
		return this.breaker.permits();
	}

	/**
	 * Explains a late answer. If the previous answer also exceeded the longest timeout,
	 * the explanation says that the timeout may be too short for this node.
	 */
	String lateness(boolean needed) {
		if (isDown()) {
			return whyDown();
		}
		boolean usuallyInTime = this.latencyNanos <= this.settings.timeout().toNanos();
		return (usuallyInTime || needed) ? "no answer in time" : whyDistant();
	}

	/** Says that the node may be too far away for the longest node timeout. */
	private String whyDistant() {
		// Setting only lock.node-timeout would turn off the waiting for a slow store
		String advice = this.settings.hasStoreTimeout()
				? "if that is normal, raise lock.node-timeout and also set lock.store-timeout"
				: "raise lock.node-timeout if that is normal";
		return "no answer within " + this.settings.timeout().toMillis() + " ms, and its last one took "
				+ TimeUnit.NANOSECONDS.toMillis(this.latencyNanos) + " ms: " + advice;
	}

	/** Says that the node has been silent for the store timeout. */
	String whySilent() {
		return "no answer for " + this.settings.storeTimeout().toMillis()
				+ " ms, which is lock.store-timeout; check the store and the network";
	}

	String whyDown() {
		return Objects.requireNonNullElseGet(this.failureDetector.error(), this::whySilent);
	}

	String whySpared() {
		return this.breaker.refusal();
	}

	/** Records any answer of the node, which ends its silence. */
	void heard(long latencyNanos, long now) {
		this.latencyNanos = latencyNanos;
		this.answeredAt = now;
		this.isAbsent = false;
		this.failureDetector.ended();
	}

	/** Records that the node has not answered anything for the given time. */
	void silentFor(long nanos) {
		absentFor(nanos);
		this.failureDetector.began(nanos);
	}

	/** Counts an exchange as a success, unless it was already counted. */
	void answered(BatchExchange exchange, BatchResult.Answered answers, long nanos) {
		if (exchange.judge()) {
			this.answered.increment();
			this.answerNanos.add(nanos);
			this.breaker.succeeded(nanos);
		}
		else {
			this.breaker.answeredLate();
		}
		noteAbility(exchange.operations(), answers);
	}

	/** Notes whether the node could report its status or open a session. */
	void noteAbility(List<Operation> asked, BatchResult.Answered batch) {
		boolean wasUnable = this.unable;
		for (int i = 0; i < asked.size(); i++) {
			Operation operation = asked.get(i);
			if (operation instanceof Operation.Open || OverloadRules.asksForStatus(operation)) {
				this.unable = batch.answers().get(i) instanceof Answer.Failed;
			}
		}
		if (this.unable && !wasUnable) {
			this.onFailure.run();
		}
	}

	/** Counts an exchange that the store has reported as failed. */
	void unanswered(BatchExchange exchange, String reason) {
		absentFor(0);
		this.failureDetector.failed(reason);
		blame(exchange, reason);
	}

	/** Counts a batch that was not sent. It costs nothing, so the breaker ignores it. */
	void notSent(BatchExchange exchange) {
		absentFor(0);
		excuse(exchange, this.skipped);
	}

	/** Counts an exchange that has no answer, although a later exchange has one. */
	void lost(BatchExchange exchange) {
		excuse(exchange, this.failed);
	}

	/** Counts a batch of which the link has refused some or all operations. */
	void refused() {
		this.skipped.increment();
	}

	/** Counts an exchange as a failure of the node, unless it was already counted. */
	void blame(BatchExchange exchange, String reason) {
		if (exchange.judge()) {
			this.failed.increment();
			this.breaker.failed(Math.max(0, this.ticker.nanos() - exchange.sentAt()), reason);
		}
	}

	/** Counts an exchange in the statistics, but not in the circuit breaker. */
	private void excuse(BatchExchange exchange, LongAdder counter) {
		if (exchange.judge()) {
			counter.increment();
			this.breaker.ignore();
		}
	}

}
