package io.quorumlock.spring.observation;

import java.time.Duration;
import java.util.Locale;

import io.micrometer.common.KeyValue;
import io.micrometer.common.KeyValues;
import io.quorumlock.FencingToken;
import io.quorumlock.spring.observation.LockObservation.HighCardinality;
import io.quorumlock.spring.observation.LockObservation.LowCardinality;
import io.quorumlock.spring.observation.LockObservationContext.Outcome;

/**
 * The default {@link LockObservationConvention}, which provides the names and key-values
 * that {@link LockObservation} documents. Extend this class to add your own key-values.
 */
public class DefaultLockObservationConvention implements LockObservationConvention {

	@Override
	public String getContextualName(LockObservationContext context) {
		return ((context.getRole() != null) ? "lead " : "lock ") + name(context);
	}

	@Override
	public KeyValues getLowCardinalityKeyValues(LockObservationContext context) {
		Outcome outcome = context.getOutcome();
		return KeyValues.of(LowCardinality.TYPE.withValue((context.getRole() != null) ? "role" : "lock"),
				LowCardinality.NAME.withValue(name(context)),
				LowCardinality.SCOPE.withValue(lowerCase(context.getLock().scope())),
				LowCardinality.OUTCOME.withValue((outcome != null) ? lowerCase(outcome) : KeyValue.NONE_VALUE));
	}

	@Override
	public KeyValues getHighCardinalityKeyValues(LockObservationContext context) {
		KeyValues values = KeyValues.empty();
		if (context.getRole() == null && !context.getLock().keys().isEmpty()) {
			values = values.and(HighCardinality.KEY.withValue(String.join(", ", context.getLock().keys())));
		}
		FencingToken token = context.getToken();
		if (token != null) {
			values = values.and(HighCardinality.TOKEN.withValue(token.toString()));
		}
		Duration waitTime = context.getWaitTime();
		return (waitTime != null) ? values.and(HighCardinality.WAIT.withValue(String.valueOf(waitTime.toMillis())))
				: values;
	}

	private static String name(LockObservationContext context) {
		String role = context.getRole();
		return (role != null) ? role : context.getLock().name();
	}

	private static String lowerCase(Enum<?> value) {
		return value.name().toLowerCase(Locale.ROOT);
	}

}
