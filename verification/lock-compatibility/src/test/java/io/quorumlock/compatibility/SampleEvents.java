package io.quorumlock.compatibility;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.FencingToken;
import io.quorumlock.LockName;
import io.quorumlock.event.LockEvent;

/**
 * An event of each type, as few of them happen within a test, and one for each cause.
 */
final class SampleEvents {

	private SampleEvents() {
	}

	static List<LockEvent> all() {
		return of(LockEvent.class).toList();
	}

	private static Stream<LockEvent> of(Class<?> type) {
		if (type.isSealed()) {
			return Arrays.stream(type.getPermittedSubclasses()).flatMap(SampleEvents::of);
		}
		RecordComponent[] components = type.getRecordComponents();
		int variants = Arrays.stream(components)
			.filter((component) -> component.getType().isEnum())
			.mapToInt((component) -> component.getType().getEnumConstants().length)
			.max()
			.orElse(1);
		return IntStream.range(0, variants).mapToObj((variant) -> create(type, components, variant));
	}

	private static LockEvent create(Class<?> type, RecordComponent[] components, int variant) {
		try {
			Constructor<?> constructor = type
				.getDeclaredConstructor(Arrays.stream(components).map(RecordComponent::getType).toArray(Class[]::new));
			return (LockEvent) constructor.newInstance(
					IntStream.range(0, components.length).mapToObj((i) -> value(components[i], i, variant)).toArray());
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static Object value(RecordComponent component, int position, int variant) {
		Class<?> type = component.getType();
		if (type.isEnum()) {
			return type.getEnumConstants()[variant % type.getEnumConstants().length];
		}
		if (type == LockName.class) {
			return LockName.of("accounts");
		}
		if (type == FencingToken.class) {
			return new FencingToken(1);
		}
		if (type == Duration.class) {
			// The margin of a renewal comes before the lease time, and is short of it
			return Duration.ofSeconds((long) Math.pow(10, position));
		}
		if (type == String.class) {
			return "sample";
		}
		throw new IllegalStateException("There is no sample for " + component);
	}

}
