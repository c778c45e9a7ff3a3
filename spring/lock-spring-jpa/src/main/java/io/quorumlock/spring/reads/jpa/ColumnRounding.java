package io.quorumlock.spring.reads.jpa;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Date;
import java.util.Locale;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * How a column changes a value that is written to it. Most columns round the nanoseconds
 * of {@code Instant.now()}, for example, which must not look like a change by another
 * holder. Any other difference is such a change, however small it is.
 *
 * @param scale the decimal places of a number, or of the seconds of a time
 */
record ColumnRounding(Kind kind, int scale) {

	/** A column that keeps its values, or whose type is unknown. */
	static final ColumnRounding OTHER = new ColumnRounding(Kind.OTHER, 0);

	private static final int MICROSECOND = 1000;

	private static final int MILLISECOND = 1_000_000;

	/**
	 * Describes the first column of a result.
	 * @param driver the name of the JDBC driver
	 * @param roundsTimes whether the database rounds a time instead of cutting it off
	 */
	static ColumnRounding of(ResultSetMetaData result, String driver, boolean roundsTimes) throws SQLException {
		int type = result.getColumnType(1);
		int precision = result.getPrecision(1);
		int scale = result.getScale(1);
		if (Set.of("json", "jsonb").contains(result.getColumnTypeName(1).toLowerCase(Locale.ROOT))) {
			return new ColumnRounding(Kind.JSON, 0);
		}
		return switch (type) {
			case Types.CHAR, Types.NCHAR -> new ColumnRounding(Kind.PADDED_TEXT, 0);
			case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT -> new ColumnRounding(Kind.DECIMAL, 0);
			case Types.NUMERIC, Types.DECIMAL -> (precision == 0 || "DECFLOAT".equals(result.getColumnTypeName(1)))
					? OTHER : new ColumnRounding(Kind.DECIMAL, scale);
			// Only MySQL and MariaDB have a scale here. A large one means that none is
			// set
			case Types.REAL, Types.FLOAT, Types.DOUBLE ->
				(scale > 0 && scale < 8) ? new ColumnRounding(Kind.DECIMAL, scale)
						: new ColumnRounding((type == Types.REAL) ? Kind.FLOAT : Kind.DOUBLE, 0);
			case Types.TIME, Types.TIME_WITH_TIMEZONE, Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> {
				// MySQL's driver reports only the length of the text
				String beforePlaces = (type == Types.TIME) ? "-838:59:59." : "2000-01-01 00:00:00.";
				yield new ColumnRounding(roundsTimes ? Kind.ROUNDED_TIME : Kind.TRUNCATED_TIME,
						driver.startsWith("MySQL") ? Math.max(0, precision - beforePlaces.length()) : scale);
			}
			default -> OTHER;
		};
	}

	/** Returns whether any kind of column changes values of this class. */
	static boolean mayChange(@Nullable Object value) {
		return value instanceof Date || value instanceof Calendar || value instanceof Temporal
				|| value instanceof String || isFraction(value);
	}

	private static boolean isFraction(@Nullable Object value) {
		return value instanceof BigDecimal || ((value instanceof Double || value instanceof Float)
				&& Double.isFinite(((Number) value).doubleValue()));
	}

	/** Returns whether this column turns the first value into the second one. */
	boolean turns(@Nullable Object written, @Nullable Object read) {
		if (written instanceof Date exact && read instanceof Date stored) {
			return turnsTime(instant(exact), instant(stored));
		}
		if (written instanceof Calendar exact && read instanceof Calendar stored) {
			return turnsTime(exact.toInstant(), stored.toInstant());
		}
		if (written instanceof Temporal exact && read instanceof Temporal stored) {
			return exact.getClass() == stored.getClass() && stored.isSupported(ChronoField.NANO_OF_SECOND)
					&& turnsTime(exact, stored);
		}
		if (isFraction(written) && isFraction(read)) {
			return turnsNumber(new BigDecimal(String.valueOf(written)), new BigDecimal(String.valueOf(read)));
		}
		return written instanceof String exact && read instanceof String stored && turnsText(exact, stored);
	}

	private boolean turnsText(String exact, String stored) {
		return switch (this.kind) {
			case PADDED_TEXT ->
				StringUtils.trimTrailingCharacter(exact, ' ').equals(StringUtils.trimTrailingCharacter(stored, ' '));
			case JSON -> JsonTrees.areEqual(exact, stored);
			default -> false;
		};
	}

	@SuppressWarnings("JavaUtilDate") // The application has chosen the type
	private static Instant instant(Date date) {
		return (date instanceof Timestamp exact) ? exact.toInstant() : Instant.ofEpochMilli(date.getTime());
	}

	private boolean turnsTime(Temporal exact, Temporal stored) {
		Duration difference = Duration.between(exact, stored);
		// Whether Hibernate sends the fraction of an OffsetTime depends on its version
		if (difference.isZero() || exact instanceof OffsetTime) {
			return difference.isZero();
		}
		boolean rounds = this.kind != Kind.TRUNCATED_TIME;
		boolean known = this.kind == Kind.ROUNDED_TIME || this.kind == Kind.TRUNCATED_TIME;
		long unit = known ? (long) Math.pow(10, 9 - Math.min(this.scale, 9)) : MICROSECOND;
		long nanos = exact.get(ChronoField.NANO_OF_SECOND);
		// Hibernate sends a time of day in milliseconds, and a driver other times in
		// microseconds
		long sent = (exact instanceof LocalTime) ? shorten(nanos, MILLISECOND, true)
				: shorten(nanos, Math.min(unit, MICROSECOND), rounds);
		return difference.equals(Duration.ofNanos(shorten(sent, unit, rounds) - nanos));
	}

	private static long shorten(long nanos, long unit, boolean rounds) {
		return (nanos + (rounds ? unit / 2 : 0)) / unit * unit;
	}

	private boolean turnsNumber(BigDecimal exact, BigDecimal stored) {
		return switch (this.kind) {
			case DECIMAL -> exact.setScale(this.scale, RoundingMode.HALF_UP).compareTo(stored) == 0;
			case DOUBLE -> exact.doubleValue() == stored.doubleValue();
			case FLOAT -> exact.floatValue() == stored.floatValue();
			default -> false;
		};
	}

	/** What a column does to a value. */
	enum Kind {

		/** Rounds a number to its scale. */
		DECIMAL,

		/** Keeps as much of a number as a {@code double} does. */
		DOUBLE,

		/** Keeps as much of a number as a {@code float} does. */
		FLOAT,

		/** Rounds the seconds of a time to its scale. */
		ROUNDED_TIME,

		/** Cuts the seconds of a time off after its scale. */
		TRUNCATED_TIME,

		/** Adds or removes spaces at the end of a string. */
		PADDED_TEXT,

		/** Writes a JSON document in a form of its own. */
		JSON,

		/** Nothing, as far as it is known. */
		OTHER

	}

}
