package io.quorumlock.spring.observation;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/**
 * Provides the names and key-values for the observations of annotated methods. Define a
 * bean of this type to replace the {@link DefaultLockObservationConvention}.
 */
public interface LockObservationConvention extends ObservationConvention<LockObservationContext> {

	@Override
	default String getName() {
		return getName(LockObservation.METHOD);
	}

	/**
	 * Returns the name of an observation.
	 * @param observation the observation
	 * @return its name
	 * @deprecated since 0.3.0 in favor of {@link #getName()}
	 */
	@Deprecated(since = "0.3.0")
	default String getName(LockObservation observation) {
		return observation.getName();
	}

	@Override
	default boolean supportsContext(Observation.Context context) {
		return context instanceof LockObservationContext;
	}

}
