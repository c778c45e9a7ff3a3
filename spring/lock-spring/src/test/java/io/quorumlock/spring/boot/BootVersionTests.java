package io.quorumlock.spring.boot;

import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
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

	@ParameterizedTest
	@EnumSource
	void movedTypeIsFound(MovedType type) {
		assertThat(type.find(null)).isPresent();
	}

	/** A name that is wrong has no effect, and nothing else would tell. */
	@Test
	void eachAutoConfigurationThatIsNamedExistsUnderOneOfItsNames() {
		assertThat(ImportCandidates.load(AutoConfiguration.class, null))
			.filteredOn((name) -> name.startsWith("io.quorumlock"))
			.isNotEmpty()
			.allSatisfy((name) -> {
				AutoConfiguration order = Class.forName(name).getAnnotation(AutoConfiguration.class);
				assertThat(Stream.of(order.afterName(), order.beforeName())
					.flatMap(Stream::of)
					.collect(Collectors
						.groupingBy((other) -> ClassUtils.getShortName(other).replace("DataRedis", "Redis"))))
					.allSatisfy(
							(meant, names) -> assertThat(names).filteredOn((other) -> ClassUtils.isPresent(other, null))
								.hasSize(1));
			});
	}

}
