package io.quorumlock.benchmark.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.OptionalLong;

import io.quorumlock.benchmark.contestant.Contestant;
import io.quorumlock.benchmark.contestant.Field;
import io.quorumlock.testkit.Project;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the published page has the texts that the next run writes. */
class PublishedFaultTests {

	private static final Outcome.Account WARNED = new Outcome.Account(2, 1, true, 0, 2400, OptionalLong.of(1000),
			OptionalLong.of(2500));

	private static final Outcome.Account UNWARNED = new Outcome.Account(1, 0, false, 0, 2300, OptionalLong.empty(),
			OptionalLong.of(2500));

	@ParameterizedTest
	@EnumSource
	void tableHasItsHeadingExplanationAndColumns(Fault fault) throws IOException {
		String page = Files.readString(Project.ROOT.resolve("verification/lock-benchmarks/results/faults.md"));
		for (Field field : Field.values()) {
			List<Outcome> rows = field.contestants()
				.stream()
				.filter(fault::appliesTo)
				.map((contestant) -> new Outcome(contestant, List.of(WARNED), 0, 0))
				.toList();
			if (!rows.isEmpty()) {
				String section = Faults.section(field, fault, rows);
				assertThat(withoutTimes(page)).contains(withoutTimes(section.substring(0, section.indexOf("| ---"))));
				assertThat(rows).allSatisfy((row) -> assertThat(page).contains("| " + row.contestant().title() + " |"));
			}
		}
	}

	@Test
	void timeSaysForHowManyAccountsItWasMeasured() {
		assertThat(new Outcome(Contestant.SET_NX, List.of(WARNED, UNWARNED), 25_600, 411).cells())
			.containsExactly("`SET NX`", "1 of 3", "0.0", "1.0, for 1 of 2", "2.4 (2.3–2.4)", "25.6", "411", "2.5");
		assertThat(new Outcome(Contestant.SET_NX, List.of(UNWARNED), 0, 0).cells().get(3)).isEqualTo("never");
	}

	private static String withoutTimes(String text) {
		return text.replaceAll("\\d+\\.\\d", "…");
	}

}
