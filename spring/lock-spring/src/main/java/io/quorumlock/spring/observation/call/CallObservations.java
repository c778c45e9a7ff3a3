package io.quorumlock.spring.observation.call;

import java.util.function.Supplier;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.observation.DefaultLockObservationConvention;
import io.quorumlock.spring.observation.LockObservation;
import io.quorumlock.spring.observation.LockObservationContext;
import io.quorumlock.spring.observation.LockObservationConvention;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Starts the observations that {@link LockObservation} documents. If no observation
 * handler is registered, a call costs almost nothing extra. Thread-safe.
 */
public final class CallObservations {

	private static final Logger logger = Loggers.get(CallObservations.class);

	private static final LockObservationConvention DEFAULT = new DefaultLockObservationConvention();

	final ObservationRegistry registry;

	private final @Nullable LockObservationConvention convention;

	final Ticker ticker;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	/**
	 * Creates the factory.
	 * @param convention names the observations, or {@code null} to use the registry's
	 * convention or else the {@link DefaultLockObservationConvention}
	 */
	public CallObservations(ObservationRegistry registry, @Nullable LockObservationConvention convention,
			Ticker ticker) {
		this.registry = registry;
		this.convention = convention;
		this.ticker = ticker;
	}

	/**
	 * Starts the observation of a call that is about to ask for its lease.
	 * @param parent the parent, {@code null} for the current observation of the thread
	 */
	public CallObservation start(Supplier<LockObservationContext> context, @Nullable Observation parent) {
		if (this.registry.isNoop()) {
			return CallObservation.NONE;
		}
		try {
			LockObservationContext facts = context.get();
			Observation observation = Observation.createNotStarted(this.convention, DEFAULT, () -> facts,
					this.registry);
			if (observation.isNoop()) {
				return CallObservation.NONE;
			}
			if (parent != null) {
				observation.parentObservation(parent);
			}
			return new ObservedCall(this, facts, observation);
		}
		catch (RuntimeException ex) {
			failed(ex);
			return CallObservation.NONE;
		}
	}

	/**
	 * Logs the failure of a handler or a convention. Only the first failure is logged,
	 * because it may recur on every call.
	 */
	void failed(RuntimeException failure) {
		this.warnOnce.atWarn()
			.setCause(failure)
			.log("An observation of an annotated method failed; the method itself is not affected. "
					+ "Further failures are not logged. Check your observation handlers and conventions");
	}

}
