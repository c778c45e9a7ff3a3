package io.quorumlock.spring.observation.call;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CancellationException;

import io.micrometer.observation.Observation;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.annotation.LockInterruptedException;
import io.quorumlock.spring.observation.LockObservation.LockEvent;
import io.quorumlock.spring.observation.LockObservationContext;
import io.quorumlock.spring.observation.LockObservationContext.Outcome;
import io.quorumlock.spring.time.Futures;
import org.jspecify.annotations.Nullable;

/**
 * A call that is observed through Micrometer. For a {@code @LeaderOnly} method, the
 * observation starts only when the call has its work lease, because followers skip such
 * methods all the time. Exceptions from handlers are logged and never reach the caller.
 * Thread-safe.
 */
final class ObservedCall implements CallObservation {

	private final CallObservations observations;

	private final LockObservationContext context;

	private final Observation observation;

	private final long asked;

	private State state = State.CREATED;

	ObservedCall(CallObservations observations, LockObservationContext context, Observation observation) {
		this.observations = observations;
		this.context = context;
		this.observation = observation;
		this.asked = observations.ticker.nanos();
		if (context.getRole() == null) {
			start();
		}
	}

	private void start() {
		this.state = State.STARTED;
		attempt(this.observation::start);
	}

	@Override
	public synchronized void acquired(Lease lease) {
		if (this.state == State.STOPPED) {
			return;
		}
		if (this.state == State.CREATED) {
			start();
		}
		this.context.setAcquired(lease.fencingToken(), Duration.ofNanos(this.observations.ticker.nanos() - this.asked));
		attempt(() -> this.observation.event(LockEvent.ACQUIRED));
		lease.onLost(this::lost);
	}

	private synchronized void lost() {
		if (this.state == State.STARTED) {
			this.context.setOutcome(Outcome.LOST);
			attempt(() -> this.observation.event(LockEvent.LOST));
		}
	}

	@Override
	public synchronized void refused(@Nullable Throwable refusal) {
		if (this.state == State.STARTED && this.context.getToken() == null) {
			Outcome outcome = (refusal != null) ? outcome(refusal) : null;
			this.context.setOutcome(outcome);
			if (refusal != null && (outcome == Outcome.UNAVAILABLE || outcome == Outcome.FAILED)) {
				attempt(() -> this.observation.error(refusal));
			}
			stop();
		}
	}

	private static Outcome outcome(Throwable refusal) {
		if (refusal instanceof LockNotAcquiredException) {
			return Outcome.CONTENDED;
		}
		if (refusal instanceof QuorumUnavailableException) {
			return Outcome.UNAVAILABLE;
		}
		boolean abandoned = refusal instanceof LockInterruptedException || refusal instanceof CancellationException;
		return abandoned ? Outcome.ABANDONED : Outcome.FAILED;
	}

	@Override
	public synchronized void failed(Throwable failure) {
		if (this.state == State.STARTED) {
			Throwable error = Futures.cause(failure);
			if (error instanceof LeaseLostException) {
				this.context.setOutcome(Outcome.LOST);
			}
			attempt(() -> this.observation.error(error));
		}
	}

	@Override
	public synchronized void stop() {
		if (this.state == State.STARTED) {
			this.state = State.STOPPED;
			attempt(this.observation::stop);
		}
	}

	@Override
	public Map<Object, Object> reactorContext() {
		return Map.of(ObservationThreadLocalAccessor.KEY, this.observation);
	}

	@Override
	public Scope openScope() {
		Observation.Scope outer = this.observations.registry.getCurrentObservationScope();
		try {
			Observation.Scope scope = this.observation.openScope();
			return () -> close(scope, outer);
		}
		catch (RuntimeException ex) {
			restore(outer, ex);
			return Scope.NONE;
		}
	}

	private void close(Observation.Scope scope, Observation.@Nullable Scope outer) {
		try {
			scope.close();
		}
		catch (RuntimeException ex) {
			restore(outer, ex);
		}
	}

	// If a handler throws, the registry does not restore the outer scope by itself
	private void restore(Observation.@Nullable Scope outer, RuntimeException failure) {
		this.observations.registry.setCurrentObservationScope(outer);
		this.observations.failed(failure);
	}

	private void attempt(Runnable action) {
		try {
			action.run();
		}
		catch (RuntimeException ex) {
			this.observations.failed(ex);
		}
	}

	private enum State {

		CREATED, STARTED, STOPPED

	}

}
