package io.quorumlock.spring.autoconfigure;

import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.spring.boot.MovedType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the types which the wiring knows only by name exist on each line of Spring
 * Boot.
 */
class NamedTypesTests {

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
