package io.quorumlock.spring.schedule.timing;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

import io.quorumlock.LockName;
import io.quorumlock.testkit.Cases;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link DynamicJobName}. */
class DynamicJobNameTests {

	private static final String CHARACTERS = "ab1.@~/ %;\\\nü";

	@ParameterizedTest
	@CsvSource(textBlock = """
			,                 billing,                 billing
			42,               billing@42,              billing@42
			ann@example.com,  billing@ann@example.com, billing@ann@example.com
			a/b,              billing@a/b,             billing@~15e672516090a5626781153dc68fea11
			""")
	void idIsPartOfTheStoredFormat(String key, String name, String id) {
		DynamicJobName job = new DynamicJobName((key != null) ? LockName.of("billing", key) : LockName.of("billing"));
		assertThat(job.name()).isEqualTo(name);
		assertThat(job.id()).isEqualTo(id);
	}

	@Test
	void eachKeyHasAnIdOfItsOwnThatSuitsAUrlAndANameThatLeadsBackToIt() {
		SplittableRandom random = new SplittableRandom(Cases.seed());
		Map<String, String> keys = new HashMap<>();
		for (int i = 0; i < 2000; i++) {
			String key = "k" + random.ints(random.nextInt(5), 0, CHARACTERS.length())
				.mapToObj((index) -> CHARACTERS.substring(index, index + 1))
				.collect(Collectors.joining());
			DynamicJobName job = new DynamicJobName(LockName.of("billing", key));
			assertThat(keys.computeIfAbsent(job.id(), (id) -> key)).isEqualTo(key);
			assertThat(job.id()).matches("[\\w.:@~-]+");
			assertThat(job.name()).doesNotContain("\n");
			if (!job.name().equals(job.id())) {
				assertThat(DynamicJobName.parse(job.name())).isEqualTo(job);
			}
		}
	}

}
