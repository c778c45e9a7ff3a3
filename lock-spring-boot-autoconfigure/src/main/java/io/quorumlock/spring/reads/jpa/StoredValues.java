package io.quorumlock.spring.reads.jpa;

import java.time.Duration;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.stream.IntStream;

import org.hibernate.type.CompositeType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Compares a value of the application with one that was read from the database. Most
 * columns round the nanoseconds of {@code Instant.now()}, which must not look like a
 * change by another holder.
 */
final class StoredValues {

	private static final int NANOS_PER_SECOND = 1_000_000_000;

	private StoredValues() {
	}

	static boolean isSame(Type type, @Nullable Object held, @Nullable Object read) {
		if (type.isSame(HeldEntity.target(held), HeldEntity.target(read))) {
			return true;
		}
		if (held == null || read == null) {
			return false;
		}
		if (type instanceof CompositeType embedded && !type.isAnyType() && held.getClass() == read.getClass()) {
			Type[] types = embedded.getSubtypes();
			Object[] before = embedded.getPropertyValues(held);
			Object[] after = embedded.getPropertyValues(read);
			return IntStream.range(0, types.length).allMatch((i) -> isSame(types[i], before[i], after[i]));
		}
		return isRounded(held, read);
	}

	/**
	 * Returns whether a column with less precision explains the difference between two
	 * times.
	 */
	static boolean isRounded(@Nullable Object held, @Nullable Object read) {
		if (held instanceof Temporal exact && read instanceof Temporal stored && exact.getClass() == stored.getClass()
				&& stored.isSupported(ChronoField.NANO_OF_SECOND)) {
			int nanos = stored.get(ChronoField.NANO_OF_SECOND);
			int unit = IntStream.of(NANOS_PER_SECOND, 1_000_000, 1000, 100)
				.filter((each) -> nanos % each == 0)
				.findFirst()
				.orElse(1);
			return exact.get(ChronoField.NANO_OF_SECOND) != nanos
					&& Duration.between(exact, stored).abs().compareTo(Duration.ofNanos(unit)) < 0;
		}
		return false;
	}

}
