package io.quorumlock.benchmark;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.quorumlock.testkit.Project;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that a run keeps the form of the published pages. */
class ReportTests {

	private static final String PAGE = """
			# Title

			- Java: 17

			## Redis

			Option: `near`.

			| Library | Rate |
			| --- | --- |
			| Ours | 200 (100–300) |

			## etcd

			Another table.
			""";

	@BeforeAll
	static void keepTheTablesOutOfTheLog() {
		((Logger) LoggerFactory.getLogger(Report.class)).setLevel(Level.ERROR);
	}

	@ParameterizedTest
	@EnumSource
	void publishedPageBeginsAsTheNextRunWritesIt(ResultPage page) {
		assertThat(Project.ROOT.resolve("verification/lock-benchmarks/results").resolve(page.file()))
			.content(StandardCharsets.UTF_8)
			.startsWith(page.head() + "- Processor cores: ");
	}

	@Test
	void partialRunOnTheSameMachineReplacesOnlyItsFigures(@TempDir Path folder) throws IOException {
		assertThat(measureAgain(folder, Map.of("Java", "17"))).isEqualTo(PAGE.replace("200 (", "250 ("));
	}

	@Test
	void newFactOfAPartialRunIsListedOnceAtTheTop(@TempDir Path folder) throws IOException {
		assertThat(measureAgain(folder, Map.of("Server", "8"))).contains("- Java: 17\n- Server: 8\n\n## Redis")
			.containsOnlyOnce("Server");
	}

	@Test
	void differentFactOfAPartialRunStandsBelowItsTable(@TempDir Path folder) throws IOException {
		assertThat(measureAgain(folder, Map.of("Java", "21"))).contains("- Java: 17\n\n## Redis")
			.contains("this section was measured with:\n\n- Java: 21\n\n## etcd");
	}

	private static String measureAgain(Path folder, Map<String, String> facts) throws IOException {
		Path file = Files.writeString(folder.resolve("page.md"), PAGE);
		Report report = new Report(List.of(file), "# Title\n\n", true);
		facts.forEach(report::fact);
		report.omit("etcd", "etcd is not installed");
		report.table("Redis", "Option: `near`.\n", "Library",
				Map.of("Ours", Map.of("Rate", List.of(100.0, 250.0, 300.0))));
		return Files.readString(file);
	}

}
