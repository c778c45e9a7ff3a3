package io.quorumlock.spring.reads.jpa;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Date;

import io.quorumlock.spring.reads.jpa.ColumnRounding.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which differences between a written and a stored value a column explains. */
class ColumnRoundingTests {

	@ParameterizedTest
	@CsvSource({ "DECIMAL, 2, 11.8881, 11.89, true", "DECIMAL, 2, 11.885, 11.89, true",
			"DECIMAL, 2, 11.8849, 11.89, false", "DECIMAL, 2, 12, 12.00, true", "DECIMAL, 2, 11.89, 11.90, false",
			"DECIMAL, 2, 10.4, 10, false", "DECIMAL, 0, 10.4, 10, true", "OTHER, 0, 10.4, 10, false",
			"DOUBLE, 0, 0.10000000000000000001, 0.1, true", "DOUBLE, 0, 0.1000001, 0.1, false" })
	void decimal(Kind kind, int scale, BigDecimal written, BigDecimal read, boolean expected) {
		assertThat(new ColumnRounding(kind, scale).turns(written, read)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "DECIMAL, 2, 11.8881, 11.89, true", "DECIMAL, 2, 0.30000000000000004, 0.3, true",
			"DECIMAL, 2, 10.4, 10, false", "DECIMAL, 2, NaN, 1, false", "DOUBLE, 0, 11.8881, 11.89, false",
			"FLOAT, 0, 0.3333333333333333, 0.33333334, true", "FLOAT, 0, 0.3333333333333333, 0.3333, false" })
	void floatingPointNumber(Kind kind, int scale, double written, double read, boolean expected) {
		assertThat(new ColumnRounding(kind, scale).turns(written, read)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "0, 1400, 1000, true", "0, 1600, 2000, true", "0, 1400, 1401, false", "0, 1000, 2000, false",
			"3, 1400, 1000, false" })
	void date(int scale, long written, long read, boolean expected) {
		assertThat(new ColumnRounding(Kind.ROUNDED_TIME, scale).turns(Date.from(Instant.ofEpochMilli(written)),
				new Timestamp(read)))
			.isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "PADDED_TEXT, de, 'de  ', true", "PADDED_TEXT, 'de ', de, true", "PADDED_TEXT, de, ' de', false",
			"PADDED_TEXT, de, dk, false", "PADDED_TEXT, 'de\t', de, false", "OTHER, 'de ', de, false" })
	void text(Kind kind, String written, String read, boolean expected) {
		assertThat(new ColumnRounding(kind, 0).turns(written, read)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			ROUNDED_TIME,   6, 01.123456789, 01.123457, true
			ROUNDED_TIME,   6, 01.123456789, 01.123456, false
			TRUNCATED_TIME, 6, 01.123456789, 01.123456, true
			TRUNCATED_TIME, 6, 01.123456789, 01.123457, false
			ROUNDED_TIME,   6, 01.999999999, 02,        true
			ROUNDED_TIME,   6, 01.123456789, 01.123458, false
			ROUNDED_TIME,   6, 01.123456789, 01.123,    false
			ROUNDED_TIME,   6, 01.123456,    01.123457, false
			ROUNDED_TIME,   6, 01.5,         01,        false
			ROUNDED_TIME,   9, 01.000000001, 01,        false
			ROUNDED_TIME,   3, 01.123456789, 01.123,    true
			ROUNDED_TIME,   3, 01.123,       01.124,    false
			ROUNDED_TIME,   0, 01.5,         02,        true
			ROUNDED_TIME,   0, 01.5,         01,        false
			ROUNDED_TIME,   0, 01.4,         02,        false
			ROUNDED_TIME,   0, 01.4999996,   02,        true
			ROUNDED_TIME,   0, 01,           02,        false
			TRUNCATED_TIME, 0, 01.9,         01,        true
			TRUNCATED_TIME, 0, 01.9,         02,        false
			TRUNCATED_TIME, 0, 02,           01,        false
			OTHER,          0, 01.123456789, 01.123457, true
			OTHER,          0, 01.5,         01,        false
			""")
	void time(Kind kind, int scale, String written, String read, boolean expected) {
		assertThat(new ColumnRounding(kind, scale).turns(LocalDateTime.parse("2030-01-01T08:00:" + written),
				LocalDateTime.parse("2030-01-01T08:00:" + read)))
			.isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "6, 01.123456789, 01.123, true", "6, 01.123, 01.124, false", "6, 01.1234, 01.124, false",
			"6, 01.5, 01, false", "0, 01.4996, 02, true", "0, 01.499, 02, false" })
	void timeOfDayIsSentInMilliseconds(int scale, String written, String read, boolean expected) {
		assertThat(new ColumnRounding(Kind.ROUNDED_TIME, scale).turns(LocalTime.parse("08:00:" + written),
				LocalTime.parse("08:00:" + read)))
			.isEqualTo(expected);
	}

}
