package io.quorumlock.jdbc.store;

import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.node.ProtocolFlag;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@link ProtocolFlag} in the row {@code n} of {@code lock_node} on
 * PostgreSQL.
 * <p>
 * The column {@code written_by} normally equals {@code xmin}, the transaction that has
 * really written the row. A flag flips one high bit of the column, and an early end flips
 * another. Version 0.4 has two bits of its own. Each older version takes a difference
 * that it does not know for a restored copy. A real copy differs in other bits, so it is
 * noticed under a flag too.
 * <p>
 * A flagged row also has one microsecond added to {@code votes_from}. Older versions
 * raise the longest lease time on the condition that this column is unchanged, and
 * rewrite {@code written_by} as they do so. Such an update would otherwise remove a flag
 * that was stored after they had read the row.
 */
final class ProtocolFlagColumn {

	private static final long SET = 1L << 28;

	private static final long ENDED_EARLY = 1L << 29;

	private static final long LEGACY_SET = 1L << 30;

	private static final long LEGACY_ENDED_EARLY = 1L << 31;

	/** The bits in which the row differs from an unflagged row. */
	static final String BITS = "(n.written_by::text::int8 # n.xmin::text::int8)";

	/** The condition that the row is no copy, whatever its flag. */
	static final String IS_GENUINE = hasFlag((protocolFlag) -> true);

	/** The condition that the row has the flag of this version. */
	static final String IS_PRESENT = hasFlag(ProtocolFlag::isPresent);

	static final String HAS_ENDED_EARLY = hasFlag(ProtocolFlag::hasEndedEarly);

	/** What the row has added to {@code votes_from}. */
	static final String OFFSET = "least(" + BITS + ", 1)";

	/** The value of {@code written_by} for an update that keeps the flag. */
	static final String KEPT = writtenBy(BITS);

	private ProtocolFlagColumn() {
	}

	private static String hasFlag(Predicate<ProtocolFlag> condition) {
		return Stream.of(ProtocolFlag.values())
			.filter(condition)
			.map((protocolFlag) -> Long.toString(bits(protocolFlag)))
			.collect(Collectors.joining(", ", BITS + " in (", ")"));
	}

	/** Returns the value of {@code written_by} for an expression of the bits. */
	static String writtenBy(String bits) {
		return "(pg_current_xact_id()::xid::text::int8 # " + bits + ")::text::xid";
	}

	static long bits(ProtocolFlag protocolFlag) {
		return switch (protocolFlag) {
			case NONE -> 0;
			case SET -> SET;
			case ENDED_EARLY -> ENDED_EARLY;
			case LEGACY_SET -> LEGACY_SET;
			case LEGACY_ENDED_EARLY -> LEGACY_ENDED_EARLY;
		};
	}

	/** Returns what a row with a flag has added to {@code votes_from}. */
	static long offset(ProtocolFlag protocolFlag) {
		return (protocolFlag != ProtocolFlag.NONE) ? 1 : 0;
	}

	/** Returns the flag of a row. A copy has none, and neither has a missing row. */
	static ProtocolFlag read(@Nullable String writtenBy, @Nullable String xmin) {
		if (writtenBy == null || xmin == null || writtenBy.equals(xmin)) {
			return ProtocolFlag.NONE;
		}
		long bits = Long.parseLong(writtenBy) ^ Long.parseLong(xmin);
		for (ProtocolFlag protocolFlag : ProtocolFlag.values()) {
			if (bits(protocolFlag) == bits) {
				return protocolFlag;
			}
		}
		return ProtocolFlag.NONE;
	}

}
