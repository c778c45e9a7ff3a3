package io.quorumlock.verification.histories;

import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.verification.histories.FleetReport.Notice;
import io.quorumlock.verification.histories.FleetReport.Phase;
import io.quorumlock.verification.histories.FleetReport.Stage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests how the events and the logs of a fleet are counted. */
class FleetReportTests {

	private static final long SECOND = 1_000_000_000;

	private static final List<Phase> PHASES = List.of(new Phase(Stage.UPDATE, 0, 10 * SECOND),
			new Phase(Stage.OUTAGE, 10 * SECOND, 20 * SECOND), new Phase(Stage.STEADY, 20 * SECOND, 30 * SECOND));

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			1 a RAN job 0 10; 2 b RAN job 0 20                                   | 0 |
			1 a RAN job 0 10; 2 b RAN job 0 40                                   | 2 |
			1 a RAN job 0 10; 2 b RAN job 0 10; 3 b RAN job 0 30                 | 1 | The job ran twice
			1 a GRANTED x 1 0; 4 a HELD x 1 0; 2 b GRANTED x 2 0; 3 b HELD x 2 0 | 0 | Two holders
			""")
	void countsMissedAndDoubleRuns(String events, long missed, @Nullable String doubleRun) {
		FleetReport report = report(events);
		assertThat(report.missedRuns()).isEqualTo(missed);
		assertThat(kinds(report.doubleRuns(false))).isEqualTo(Stream.ofNullable(doubleRun).toList());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			9 a RAN job 0 10; 21 b RAN job 0 10                    | true  | 0
			9 a RAN job 0 10; 21 b RAN job 0 10                    | false | 1
			9 a RAN job 0 10; 21 b RAN job 0 10; 22 c RAN job 0 10 | true  | 1
			8 a RAN job 0 10;  9 b RAN job 0 10                    | true  | 1
			""")
	void aJobMayRunOnceMoreOnlyIfTheStoreHasLostItsRun(String events, boolean storeForgets, int doubleRuns) {
		assertThat(report(events).doubleRuns(storeForgets)).hasSize(doubleRuns);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			 6 a FAILED hot 0 2  | A call failed early
			 7 a FAILED hot 0 2  |
			16 a FAILED hot 0 12 |
			26 a FAILED hot 0 22 | A call failed early
			""")
	void withoutACrashACallMayFailOnlyAfterItsWaitTime(String event, @Nullable String expected) {
		assertThat(kinds(report(event).disturbances())).isEqualTo(Stream.ofNullable(expected).toList());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			 5 | INFO | The store is quarantined | A quarantine began
			15 | WARN | The store is quarantined |
			 5 | WARN | Down or quarantined      |
			""")
	void onlyACrashMayCauseAQuarantine(long second, String level, String text, @Nullable String expected) {
		FleetReport report = report("1 a RAN job 0 10", notice(second, level, "io.quorumlock.Node", text));
		assertThat(kinds(report.disturbances())).isEqualTo(Stream.ofNullable(expected).toList());
	}

	@Test
	void summaryKeepsTheStagesApart() {
		FleetReport report = report("""
				3 a GRANTED lock-of-a 1 1; 4 a HELD leader 1 0; 12 a FAILED hot 0 7; 13 a LOST leader 1 0;
				21 a GRANTED lock-of-a 2 21; 22 a HELD leader 2 0; 23 a RAN job 0 10""",
				notice(11, "WARN", "io.quorumlock.Node", "Away for 1.5 s"),
				notice(12, "WARN", "io.quorumlock.Node", "Away for 20 s"),
				notice(12, "WARN", "com.example.Shop", "Failed"));
		assertThat(report.summary()).map(String::strip)
			.containsExactly(
					"1 times STEADY: 1 granted calls (longest wait 0.0 s), 0 failed calls, 0 lost leases, "
							+ "9.0 s without a lock, 8.0 s without a leader, 0 warnings",
					"1 times UPDATE: 1 granted calls (longest wait 2.0 s), 0 failed calls, 0 lost leases, "
							+ "7.0 s without a lock, 6.0 s without a leader, 0 warnings",
					"1 times OUTAGE: 0 granted calls (longest wait 0.0 s), 1 failed calls, 1 lost leases, "
							+ "10.0 s without a lock, 10.0 s without a leader, 2 warnings",
					"2 WARN Node: Away for # s", "1 WARN Shop: Failed",
					"Between the start and the end: 2 granted calls (longest wait 2.0 s), 1 failed calls, "
							+ "1 lost leases, 18.0 s without a lock, 18.0 s without a leader, 2 warnings",
					"1 runs of the job, 0 missed runs, 0 double runs");
	}

	private static List<String> kinds(List<String> findings) {
		return findings.stream().map((finding) -> finding.split(":", -1)[0]).toList();
	}

	private static Notice notice(long second, String level, String logger, String text) {
		String line = "2030-01-01T00:00:00.000Z %s  --- [shop] [    main] %-40s : %s".formatted(level, logger, text);
		return Notice.of(second * SECOND, line).orElseThrow();
	}

	/** Reads events whose times are given in seconds. */
	private static FleetReport report(String text, Notice... notices) {
		List<Event> events = Stream.of(text.split(";", -1))
			.map((line) -> Event.parse(line.strip()))
			.map((event) -> new Event(event.time() * SECOND, event.instance(), event.kind(), event.lock(),
					event.token(), (event.kind() == Event.Kind.RAN) ? event.detail() : event.detail() * SECOND))
			.toList();
		return new FleetReport(events, List.of(notices), PHASES, 10);
	}

}
