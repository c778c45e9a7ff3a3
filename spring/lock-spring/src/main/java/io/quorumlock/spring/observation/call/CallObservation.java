package io.quorumlock.spring.observation.call;

import java.util.Map;

import io.quorumlock.Lease;
import org.jspecify.annotations.Nullable;

/** The observation of one call that needs a lease. Thread-safe. */
public interface CallObservation {

	/** An observation that records nothing. */
	CallObservation NONE = new CallObservation() {
	};

	/** Records that the call has acquired its lease. */
	default void acquired(Lease lease) {
	}

	/**
	 * Records that the call gets no lease, and ends the observation. This has no effect
	 * if the call already has its lease.
	 * @param refusal the reason, {@code null} if the call is skipped
	 */
	default void refused(@Nullable Throwable refusal) {
	}

	/** Records that the call has failed. */
	default void failed(Throwable failure) {
	}

	/** Ends the observation. Calling this method again has no effect. */
	default void stop() {
	}

	/** Returns the entries to add to the Reactor context of the method's publisher. */
	default Map<Object, Object> reactorContext() {
		return Map.of();
	}

	/**
	 * Makes this observation the current one of the thread.
	 * @return a scope that must be closed on the same thread
	 */
	default Scope openScope() {
		return Scope.NONE;
	}

	/** The period in which the observation is the current one of a thread. */
	@FunctionalInterface
	interface Scope extends AutoCloseable {

		/** A scope that changes nothing. */
		Scope NONE = () -> {
		};

		@Override
		void close();

	}

}
