package io.quorumlock.spring.observation;

import java.util.Map;

import io.quorumlock.Lease;
import org.jspecify.annotations.Nullable;

/** The observation of one call that needs a lease. Thread-safe. */
public interface CallObservation {

	/** Observes nothing. */
	CallObservation NONE = new CallObservation() {
	};

	/** The call has its lease. */
	default void acquired(Lease lease) {
	}

	/**
	 * The call does not get a lease, which ends the observation. Changes nothing if the
	 * call has its lease already.
	 * @param refusal the reason, {@code null} if the call is skipped
	 */
	default void refused(@Nullable Throwable refusal) {
	}

	/** The call has failed. */
	default void failed(Throwable failure) {
	}

	/** The call has ended. A second call changes nothing. */
	default void stop() {
	}

	/** The key-values that a publisher of this call finds in its Reactor context. */
	default Map<Object, Object> reactorContext() {
		return Map.of();
	}

	/**
	 * Makes this the current observation of the thread.
	 * @return to be closed on the same thread
	 */
	default Scope openScope() {
		return Scope.NONE;
	}

	/** The time in which a thread works for the call. */
	@FunctionalInterface
	interface Scope extends AutoCloseable {

		/** A scope that changes nothing. */
		Scope NONE = () -> {
		};

		@Override
		void close();

	}

}
