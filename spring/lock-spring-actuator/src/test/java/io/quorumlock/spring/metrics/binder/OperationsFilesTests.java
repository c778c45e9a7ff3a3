package io.quorumlock.spring.metrics.binder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.micrometer.common.docs.KeyName;
import io.quorumlock.spring.metrics.LockMeters;
import io.quorumlock.spring.observation.LockObservation;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.Project;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the alerts, the dashboard and the documentation know the metrics that there
 * are.
 */
class OperationsFilesTests {

	private static final Path SRC = Project.ROOT.resolve("src");

	private static final Path RULES = SRC.resolve("ops/prometheus/lock-rules.yml");

	private static final Path PAGE = SRC.resolve("docs/operations.adoc");

	private static final Path METERS = SRC.resolve("docs/meters.adoc");

	/** Gauges of a time, to whose names Prometheus adds the unit. */
	private static final Set<LockMeters> TIMES = Set.of(LockMeters.NODE_LATENCY, LockMeters.LEADER_TRUST,
			LockMeters.JOB_PAUSED, LockMeters.JOB_OVERDUE, LockMeters.JOB_SUCCESS_AGE);

	@ParameterizedTest
	@ValueSource(strings = { "ops/prometheus/lock-rules.yml", "ops/prometheus/lock-rules-test.yml",
			"ops/grafana/locks.json" })
	void metricsAreThere(String file) throws IOException {
		Set<String> used = Pattern.compile("\\block_[a-z_]+\\b(?=[{\\[) ])")
			.matcher(Files.readString(SRC.resolve(file)))
			.results()
			.map(MatchResult::group)
			.collect(Collectors.toCollection(TreeSet::new));
		Set<String> known = Arrays.stream(LockMeters.values())
			.flatMap(OperationsFilesTests::names)
			.collect(Collectors.toSet());
		assertThat(used).isNotEmpty().isSubsetOf(known);
	}

	@Test
	void seriesOfTheTestsHaveTheTagsOfTheMeters() throws IOException {
		String tests = Files.readString(SRC.resolve("ops/prometheus/lock-rules-test.yml"));
		List<MatchResult> series = Pattern.compile("series: '(\\w+)\\{(.*)}'").matcher(tests).results().toList();
		assertThat(series).isNotEmpty().allSatisfy((each) -> {
			LockMeters meter = Arrays.stream(LockMeters.values())
				.filter((known) -> names(known).anyMatch(each.group(1)::equals))
				.findAny()
				.orElseThrow();
			assertThat(Pattern.compile("(\\w+)=").matcher(each.group(2)).results().map((label) -> label.group(1)))
				.filteredOn((label) -> !Set.of("job", "instance").contains(label))
				.map((label) -> label.replace("exported_", ""))
				.containsExactlyInAnyOrderElementsOf(
						Arrays.stream(meter.getKeyNames()).map(KeyName::asString).toList());
		});
	}

	private static Stream<String> names(LockMeters meter) {
		String name = meter.getName().replace('.', '_');
		return switch (meter.getType()) {
			case COUNTER -> Stream.of(name + "_total");
			case TIMER -> Stream.of(name + "_seconds_count", name + "_seconds_sum", name + "_seconds_max");
			default -> Stream.of(TIMES.contains(meter) ? name + "_seconds" : name);
		};
	}

	@ParameterizedTest
	@EnumSource
	void meterIsDocumented(LockMeters meter) throws IOException {
		assertThat(Files.readString(METERS)).contains("`" + meter.getName() + "`");
	}

	@ParameterizedTest
	@EnumSource
	void observationIsDocumented(LockObservation observation) throws IOException {
		assertThat(Files.readString(PAGE)).contains("`" + observation.getName() + "`")
			.contains(Stream.of(observation.getLowCardinalityKeyNames())
				.map((key) -> "`" + key.asString() + "`")
				.toList())
			.contains(Stream.of(observation.getHighCardinalityKeyNames())
				.map((key) -> "`" + key.asString() + "`")
				.toList());
	}

	@Test
	void eachAlertHasASeverityAndARunbook() throws IOException {
		List<String> alerts = Stream.of(Files.readString(RULES).split("- alert: ")).skip(1).toList();
		assertThat(alerts).hasSize(20);
		for (String alert : alerts) {
			assertThat(alert).containsPattern("severity: (critical|warning|info)\\s");
			assertThat(alert).containsPattern("runbook: \\S");
		}
	}

	@Test
	@Installed("promtool")
	void rulesDoWhatTheirTestsSay() throws IOException, InterruptedException {

		Process process = new ProcessBuilder(Programs.find("promtool").orElseThrow().toString(), "test", "rules",
				"lock-rules-test.yml")
			.directory(RULES.getParent().toFile())
			.redirectErrorStream(true)
			.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isZero();
	}

}
