package io.quorumlock.spring.schedule;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SplittableRandom;

import io.quorumlock.Checkpoint;
import io.quorumlock.node.SavedText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What is saved of runs and pauses, with seeded random texts. */
class RunHistoryTests {

	private static final Instant NOW = Instant.parse("2030-01-31T06:00:00Z");

	private final SplittableRandom random = new SplittableRandom(36);

	@Test
	@SuppressWarnings("EnumOrdinal")
	void historyIsReadAsItWasSavedAndStaysWithinItsRoom() {
		RunHistory history = RunHistory.EMPTY;
		for (int i = 1; i <= 300; i++) {
			history = history.begin(new Run(NOW, NOW, NOW, null, "i".repeat(200)))
				.end(NOW.plusSeconds(i), PastRun.Outcome.values()[1 + i % 4], anyText());
			assertThat(history.runs()).hasSize(Math.min(i, 20));
			assertThat(RunHistory.of(Optional.of(saved(history.text())))).isEqualTo(history);
			assertThat(history.text().getBytes(StandardCharsets.UTF_8).length).isLessThan(SavedText.MAX_RUNS_BYTES);
		}
	}

	@Test
	void storedLinesOpen() {
		assertThat(RunHistory.of(Optional.of(saved("1000 2000 a 30 FAILED no stock\nnonsense"))).runs())
			.containsExactly(new PastRun(Instant.ofEpochSecond(1), Instant.ofEpochSecond(2), "a", Duration.ofMillis(30),
					PastRun.Outcome.FAILED, "no stock"));
		assertThat(RunHistory.of(Optional.of(saved("v2 other"))).isOfNewerVersion()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "-, false", "2030-01-01T00:00:00Z - a, true", "2030-01-01T00:00:00Z 2030-01-31T06:00:01Z a, true",
			"2030-01-01T00:00:00Z 2030-01-31T06:00:00Z a, false", "v2 other, true" })
	void pauseHoldsUntilItsEnd(String text, boolean holds) {
		assertThat(JobPause.read(saved(text), NOW) != null).isEqualTo(holds);
	}

	@Test
	void damagedTextsBreakNothing() {
		for (int i = 0; i < 300; i++) {
			assertThat(RunHistory.of(Optional.of(saved(anyText()))).runs()).isEmpty();
			assertThat(JobPause.read(saved(anyText() + "x"), NOW)).isNotNull();
		}
	}

	private String anyText() {
		int[] limits = { 0x80, 0x3000, 0x20000 };
		int[] points = this.random.ints(this.random.nextInt(400), 0, limits[this.random.nextInt(3)]).toArray();
		return new String(points, 0, points.length);
	}

	private static Checkpoint.Saved saved(String text) {
		return new Checkpoint.Saved(text, Duration.ZERO);
	}

}
