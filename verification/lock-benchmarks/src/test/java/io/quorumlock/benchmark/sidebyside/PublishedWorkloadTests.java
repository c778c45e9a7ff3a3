package io.quorumlock.benchmark.sidebyside;

import java.io.IOException;
import java.nio.file.Files;

import io.quorumlock.testkit.Project;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the published page has the texts that the next run writes. */
class PublishedWorkloadTests {

	@ParameterizedTest
	@EnumSource
	void tableHasItsHeadingNoteAndFirstRow(Workload workload) throws IOException {
		String page = Files.readString(Project.ROOT.resolve("verification/lock-benchmarks/results/side-by-side.md"))
			.replaceAll("round trip was [\\d.]+ ms", "round trip was 1.00 ms");
		assertThat(page)
			.contains(
					"\n## " + workload.title() + "\n\n"
							+ SideBySide.note(workload, "The measured round trip was 1.00 ms.") + "\n| Library |",
					"--- |\n| " + workload.contestants().get(0).label() + " |");
	}

}
