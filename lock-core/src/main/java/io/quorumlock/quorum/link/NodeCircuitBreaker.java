package io.quorumlock.quorum.link;

import java.util.concurrent.TimeUnit;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * The circuit breaker of a link, which stops requests to a node that does not answer.
 * Unlike a usual breaker, it learns from answers that arrive while it is open. Any thread
 * may call {@link #state()}. Only the engine thread uses the other methods.
 * <p>
 * The breaker of Resilience4j is created at the first failure, because it loads about 50
 * classes that a healthy node never needs. Until then, this class counts the successes.
 */
final class NodeCircuitBreaker {

	private final String name;

	private final LinkSettings settings;

	private final Ticker ticker;

	private volatile @Nullable CircuitBreaker breaker;

	/** The successes before the first failure, as far as the breaker considers them. */
	private int successes;

	/** The reason for the latest failure. */
	private String trouble = "";

	NodeCircuitBreaker(String name, LinkSettings settings, Ticker ticker) {
		this.name = name;
		this.settings = settings;
		this.ticker = ticker;
	}

	String state() {
		CircuitBreaker created = this.breaker;
		return (created != null) ? created.getState().name() : "CLOSED";
	}

	boolean isClosed() {
		CircuitBreaker created = this.breaker;
		return created == null || created.getState() == CircuitBreaker.State.CLOSED;
	}

	/** Returns whether a batch may be sent. A half-open breaker permits one batch. */
	boolean permits() {
		CircuitBreaker created = this.breaker;
		return created == null || created.tryAcquirePermission();
	}

	/** Explains why a batch was not permitted. */
	String refusal() {
		return "circuit breaker is open: " + this.trouble + ". The breaker closes by itself when the store works again";
	}

	void reset() {
		this.breaker = null;
		this.successes = 0;
	}

	void succeeded(long nanos) {
		CircuitBreaker created = this.breaker;
		if (created == null) {
			this.successes = Math.min(this.successes + 1, this.settings.breakerCalls());
			return;
		}
		if (created.getState() == CircuitBreaker.State.OPEN) {
			created.transitionToClosedState();
		}
		created.onSuccess(nanos, TimeUnit.NANOSECONDS);
	}

	/**
	 * Records an answer that came too late but shows that the node is alive. An open
	 * breaker then permits one call, to see whether the node answers in time again.
	 */
	void answeredLate() {
		CircuitBreaker created = this.breaker;
		if (created != null && created.getState() == CircuitBreaker.State.OPEN) {
			created.transitionToHalfOpenState();
		}
	}

	void failed(long nanos, String reason) {
		this.trouble = reason;
		CircuitBreaker created = this.breaker;
		if (created == null) {
			created = create();
			this.breaker = created;
		}
		created.onError(nanos, TimeUnit.NANOSECONDS, new NodeFailure(reason));
	}

	private CircuitBreaker create() {
		CircuitBreaker created = CircuitBreaker.of(this.name,
				CircuitBreakerConfig.custom()
					.slidingWindowSize(this.settings.breakerCalls())
					.minimumNumberOfCalls(this.settings.breakerCalls())
					.waitDurationInOpenState(this.settings.breakerWait())
					.permittedNumberOfCallsInHalfOpenState(1)
					.clock(new BreakerClock(this.ticker))
					.currentTimestampFunction((clock) -> this.ticker.nanos(), TimeUnit.NANOSECONDS)
					.build());
		for (int i = 0; i < this.successes; i++) {
			created.onSuccess(0, TimeUnit.NANOSECONDS);
		}
		return created;
	}

	/** Records a batch whose outcome counts neither for nor against the node. */
	void ignore() {
		CircuitBreaker created = this.breaker;
		if (created != null) {
			created.releasePermission();
		}
	}

}
