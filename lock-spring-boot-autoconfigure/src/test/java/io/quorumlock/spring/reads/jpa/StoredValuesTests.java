package io.quorumlock.spring.reads.jpa;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalTime;
import java.util.Date;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which differences between values count as rounding. */
class StoredValuesTests {

	@ParameterizedTest
	@CsvSource({ "11.8881, 11.89, true", "11.885, 11.89, true", "11.8849, 11.89, false", "12, 12.00, true",
			"11.89, 11.90, false" })
	void decimalIsRoundedToTheScaleOfItsColumn(BigDecimal held, BigDecimal read, boolean expected) {
		assertThat(StoredValues.isRounded(held, read)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "11.8881, 11.89, true", "0.30000000000000004, 0.3, true", "10.4, 10, false", "NaN, 1, false" })
	void doubleIsRoundedToAtLeastTwoPlaces(double held, double read, boolean expected) {
		assertThat(StoredValues.isRounded(held, read)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "1400, 1000, true", "1600, 2000, true", "1400, 1401, false", "1000, 2000, false" })
	void dateIsRoundedAsATimeIs(long held, long read, boolean expected) {
		assertThat(StoredValues.isRounded(Date.from(Instant.ofEpochMilli(held)), new Timestamp(read)))
			.isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "de, 'de  ', true", "'de ', de, true", "de, ' de', false", "de, dk, false" })
	void textIsPaddedToTheLengthOfItsColumn(String held, String read, boolean expected) {
		assertThat(StoredValues.isRounded(held, read)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "01.123456789, 01.123457, true", "01.123456789, 01.123456, true", "01.123456789, 01.123, true",
			"01.999999999, 02, true", "01.123456789, 01.123458, false", "01.123456, 01.123457, false",
			"01.123, 01.124, false", "01, 02, false", "01, 01.5, false" })
	void onlyLostPrecisionIsRounding(String held, String read, boolean expected) {
		assertThat(StoredValues.isRounded(LocalTime.parse("08:00:" + held), LocalTime.parse("08:00:" + read)))
			.isEqualTo(expected);
	}

}
