package io.quorumlock.spring.boot;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Runs on each line of Spring Boot.
 */
class BootVersionTests {

	@ParameterizedTest
	@CsvSource({ "2.7.18, update Spring Boot to 3.5", "3.4.13, update Spring Boot to 3.5",
			"5.0.0-M1, update the starter" })
	void otherLineIsRefusedByName(String version, String remedy) {
		assertThatIllegalStateException().isThrownBy(() -> BootVersion.require(version))
			.withMessageEndingWith("has " + version + ": " + remedy);
	}

}
