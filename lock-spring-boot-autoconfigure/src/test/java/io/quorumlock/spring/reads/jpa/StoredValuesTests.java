package io.quorumlock.spring.reads.jpa;

import java.time.LocalTime;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which differences between times count as rounding. */
class StoredValuesTests {

	@ParameterizedTest
	@CsvSource({ "01.123456789, 01.123457, true", "01.123456789, 01.123456, true", "01.123456789, 01.123, true",
			"01.999999999, 02, true", "01.123456789, 01.123458, false", "01.123456, 01.123457, false",
			"01.123, 01.124, false", "01, 02, false", "01, 01.5, false" })
	void onlyLostPrecisionIsRounding(String held, String read, boolean expected) {
		assertThat(StoredValues.isRounded(LocalTime.parse("08:00:" + held), LocalTime.parse("08:00:" + read)))
			.isEqualTo(expected);
	}

}
