package io.quorumlock.verification.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.verification.soak.Observation.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link SoakChecker}. */
class SoakCheckerTests {

	private final List<String> found = new ArrayList<>();

	private final SoakChecker checker = new SoakChecker((violation) -> this.found.add(violation.kind().name()));

	/**
	 * Each step has an instance, a kind, a lock, a token and a value. The first step is
	 * at the time 1, the second at the time 2, and so on.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			a GRANTED x 1 0, a HELD x 1 0, b GRANTED x 2 0, b HELD x 2 0       | ''
			a GRANTED x 2 0, b GRANTED y 1 0, a HELD x 2 0                     | ''
			a GRANTED x 1 0, b GRANTED x 2 0, a HELD x 1 0                     | TWO_HOLDERS
			a GRANTED x 1 0, a GRANTED x 2 0, a HELD x 1 0                     | TWO_HOLDERS
			a GRANTED x 1 0, b GRANTED x 1 0, a HELD x 1 0                     | FALLEN_TOKEN TWO_HOLDERS
			a GRANTED x 2 0, b GRANTED x 1 0                                   | FALLEN_TOKEN
			a SAVED x 1 5, b READ x 2 5, b READ y 2 1                          | ''
			a SAVED x 1 5, a SAVE_FAILED x 1 0, b READ x 2 6                   | FAILED_SAVE
			a SAVED x 1 5, b READ x 2 4                                        | STALE_READ
			a SAVED x 1 5, b SAVED x 2 3, b READ x 2 3                         | STALE_READ
			a SAVED x 1 -5, b READ x 2 -9223372036854775808                    | STALE_READ
			a RAN x 1 10, b RAN x 2 12                                         | ''
			a RAN x 1 10, b RAN x 2 12, b RAN x 3 10                           | REPEATED_RUN
			a LOST x 1 0, a LOST leader 1 0                                    | LOST_LOCK LOST_ROLE
			a CALL_FAILED x 0 0, a READ_FAILED x 1 0                           | FAILED_CALL FAILED_READ
			a GRANTED x 1 0, b REFUSED x 0 2                                   | ''
			a GRANTED x 1 0, a RELEASED x 0 0, b REFUSED x 0 1                 | ''
			b REFUSED x 0 0, a GRANTED x 1 0                                   | ''
			a GRANTED x 1 0, a RELEASED x 0 0, b REFUSED x 0 3                 | FREE_LOCK_REFUSED
			b REFUSED x 0 0, a GRANTED x 1 2                                   | FREE_LOCK_REFUSED
			b REFUSED x 0 0, a GRANTED y 1 0                                   | FREE_LOCK_REFUSED
			a REFUSED x 0 0, b REFUSED x 0 0                                   | FREE_LOCK_REFUSED FREE_LOCK_REFUSED
			""")
	void findsExactlyTheViolationsOfAHistory(String history, String violations) {
		long time = 1;
		for (String step : history.split(", ", -1)) {
			this.checker.check(Observation.parse(Observation.PREFIX + time++ + " " + step + " "));
		}
		this.checker.finish();
		assertThat(String.join(" ", this.found)).isEqualTo(violations);
	}

	@Test
	void reportsARefusalBeforeTheRunEnds() {
		see(Duration.ZERO, Kind.REFUSED);
		see(SoakChecker.LONGEST_REPORT, Kind.ALIVE);
		assertThat(this.found).isEmpty();
		see(SoakChecker.LONGEST_REPORT.plusSeconds(1), Kind.ALIVE);
		assertThat(this.found).containsExactly("FREE_LOCK_REFUSED");
	}

	@Test
	void reportsALockThatNobodyHoldsAnyMore() {
		this.checker.expectWork("x", 0);
		see(SoakChecker.LONGEST_STANDSTILL, Kind.HELD);
		see(SoakChecker.LONGEST_STANDSTILL.multipliedBy(2), Kind.ALIVE);
		assertThat(this.found).isEmpty();
		see(SoakChecker.LONGEST_STANDSTILL.multipliedBy(2).plusSeconds(1), Kind.ALIVE);
		assertThat(this.found).containsExactly("STANDSTILL");
	}

	@Test
	void anExceptionWithSeveralLinesIsPrintedAsOne() {
		String line = new Observation(1, "a", Kind.LOST, "x", 2, 3, "one\ntwo").toLine();
		assertThat(Observation.parse(line)).isEqualTo(new Observation(1, "a", Kind.LOST, "x", 2, 3, "one two"));
	}

	private void see(Duration time, Kind kind) {
		this.checker.check(new Observation(time.toNanos(), "a", kind, "x", 1, 0, ""));
	}

}
