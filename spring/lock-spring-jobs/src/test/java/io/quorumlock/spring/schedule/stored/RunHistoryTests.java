package io.quorumlock.spring.schedule.stored;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link RunHistory}. */
class RunHistoryTests {

	/** Later rounds have ended at the seconds 21 and 41. */
	@ParameterizedTest
	@CsvSource(textBlock = """
			CUT_SHORT, 21, RUNNING
			CUT_SHORT, 23, RUNNING
			CUT_SHORT, 24, CUT_SHORT
			CUT_SHORT, 41, CUT_SHORT
			# This instance's clock is behind
			CUT_SHORT, 20, RUNNING
			CUT_SHORT,  5, CUT_SHORT
			FAILED,    21, FAILED
			""")
	void overtakenRoundGetsAMomentToReportItsEnd(Outcome stored, long now, Outcome shown) {
		Duration second = Duration.ofSeconds(1);
		RunHistory history = new RunHistory(List.of(round(40, second, Outcome.SUCCEEDED),
				round(20, second, Outcome.SUCCEEDED), round(10, null, stored), round(0, second, Outcome.SUCCEEDED)),
				false);
		assertThat(history.awaitingOvertakenRounds(Instant.ofEpochSecond(now)).runs()).extracting(HistoryEntry::outcome)
			.containsExactly(Outcome.SUCCEEDED, Outcome.SUCCEEDED, shown, Outcome.SUCCEEDED);
	}

	@Test
	void reportAddsItsRoundEvenIfALaterOneIsThere() {
		HistoryEntry earlier = round(0, Duration.ofSeconds(1), Outcome.SUCCEEDED);
		HistoryEntry missing = round(10, null, Outcome.RUNNING);
		HistoryEntry later = round(20, null, Outcome.RUNNING);
		RoundProgress.Counts counts = new RoundProgress.Counts(0, 0, 0, 0, 0);
		RoundReport report = new RoundReport(missing, false, false, null, List.of(), counts);
		RunHistory history = report.addTo(new RunHistory(List.of(later, earlier), false), Instant.ofEpochSecond(21));
		assertThat(history.runs()).containsExactly(later, missing, earlier);
	}

	private static HistoryEntry round(long second, Duration duration, Outcome outcome) {
		Instant start = Instant.ofEpochSecond(second);
		return new HistoryEntry(start, start, "pod-0", duration, outcome, null, null);
	}

}
