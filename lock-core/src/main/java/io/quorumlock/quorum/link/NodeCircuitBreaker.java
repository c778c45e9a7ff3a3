package io.quorumlock.quorum.link;

import java.util.concurrent.TimeUnit;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.quorumlock.time.Ticker;

/**
 * The circuit breaker of a link, which stops requests to a node that does not answer.
 * Unlike a usual breaker, it learns from answers that arrive while it is open. Any thread
 * may call {@link #state()}. Only the engine thread uses the other methods.
 */
final class NodeCircuitBreaker {

	private final CircuitBreaker breaker;

	/** The reason for the latest failure. */
	private String trouble = "";

	NodeCircuitBreaker(String name, LinkSettings settings, Ticker ticker) {
		this.breaker = CircuitBreaker.of(name,
				CircuitBreakerConfig.custom()
					.slidingWindowSize(settings.breakerCalls())
					.minimumNumberOfCalls(settings.breakerCalls())
					.waitDurationInOpenState(settings.breakerWait())
					.permittedNumberOfCallsInHalfOpenState(1)
					.clock(new BreakerClock(ticker))
					.currentTimestampFunction((clock) -> ticker.nanos(), TimeUnit.NANOSECONDS)
					.build());
	}

	String state() {
		return this.breaker.getState().name();
	}

	boolean isClosed() {
		return this.breaker.getState() == CircuitBreaker.State.CLOSED;
	}

	/** Returns whether a batch may be sent. A half-open breaker permits one batch. */
	boolean permits() {
		return this.breaker.tryAcquirePermission();
	}

	/** Explains why a batch was not permitted. */
	String refusal() {
		return "circuit breaker is open: " + this.trouble + ". The breaker closes by itself when the store works again";
	}

	void reset() {
		this.breaker.reset();
	}

	void succeeded(long nanos) {
		if (this.breaker.getState() == CircuitBreaker.State.OPEN) {
			this.breaker.transitionToClosedState();
		}
		this.breaker.onSuccess(nanos, TimeUnit.NANOSECONDS);
	}

	/**
	 * Records an answer that came too late but shows that the node is alive. An open
	 * breaker then permits one call, to see whether the node answers in time again.
	 */
	void answeredLate() {
		if (this.breaker.getState() == CircuitBreaker.State.OPEN) {
			this.breaker.transitionToHalfOpenState();
		}
	}

	void failed(long nanos, String reason) {
		this.trouble = reason;
		this.breaker.onError(nanos, TimeUnit.NANOSECONDS, new NodeFailure(reason));
	}

	/** Records a batch whose outcome counts neither for nor against the node. */
	void ignore() {
		this.breaker.releasePermission();
	}

}
