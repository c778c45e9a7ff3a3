package io.quorumlock.jdbc.store;

import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.node.Seal;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@link Seal} in the row {@code n} of {@code lock_node} on PostgreSQL.
 * <p>
 * The column {@code written_by} normally equals {@code xmin}, the transaction that has
 * really written the row. A seal flips one high bit of the column, and a lift flips
 * another. Version 0.4 has two bits of its own. Each older version takes a difference
 * that it does not know for a restored copy. A real copy differs in other bits, so it is
 * noticed under a seal too.
 * <p>
 * A sealed row also has one microsecond added to {@code votes_from}. Older versions raise
 * the longest lease time on the condition that this column is unchanged, and rewrite
 * {@code written_by} as they do so. Such an update would otherwise remove a seal that was
 * stored after they had read the row.
 */
final class SealColumn {

	private static final long SEALED = 1L << 28;

	private static final long LIFTED = 1L << 29;

	private static final long FORMERLY_SEALED = 1L << 30;

	private static final long FORMERLY_LIFTED = 1L << 31;

	/** The bits in which the row differs from an unsealed row. */
	static final String BITS = "(n.written_by::text::int8 # n.xmin::text::int8)";

	/** The condition that the row is no copy, whatever its seal. */
	static final String IS_GENUINE = hasSeal((seal) -> true);

	/** The condition that the row has the seal of this version. */
	static final String IS_PRESENT = hasSeal(Seal::isPresent);

	static final String IS_LIFTED = hasSeal(Seal::isLifted);

	/** What the row has added to {@code votes_from}. */
	static final String OFFSET = "least(" + BITS + ", 1)";

	/** The value of {@code written_by} for an update that keeps the seal. */
	static final String KEPT = writtenBy(BITS);

	private SealColumn() {
	}

	private static String hasSeal(Predicate<Seal> condition) {
		return Stream.of(Seal.values())
			.filter(condition)
			.map((seal) -> Long.toString(bits(seal)))
			.collect(Collectors.joining(", ", BITS + " in (", ")"));
	}

	/** Returns the value of {@code written_by} for an expression of the bits. */
	static String writtenBy(String bits) {
		return "(pg_current_xact_id()::xid::text::int8 # " + bits + ")::text::xid";
	}

	static long bits(Seal seal) {
		return switch (seal) {
			case NONE -> 0;
			case SEALED -> SEALED;
			case LIFTED -> LIFTED;
			case FORMERLY_SEALED -> FORMERLY_SEALED;
			case FORMERLY_LIFTED -> FORMERLY_LIFTED;
		};
	}

	/** Returns what a row with a seal has added to {@code votes_from}. */
	static long offset(Seal seal) {
		return (seal != Seal.NONE) ? 1 : 0;
	}

	/** Returns the seal of a row. A copy has none, and neither has a missing row. */
	static Seal read(@Nullable String writtenBy, @Nullable String xmin) {
		if (writtenBy == null || xmin == null || writtenBy.equals(xmin)) {
			return Seal.NONE;
		}
		long bits = Long.parseLong(writtenBy) ^ Long.parseLong(xmin);
		for (Seal seal : Seal.values()) {
			if (bits(seal) == bits) {
				return seal;
			}
		}
		return Seal.NONE;
	}

}
