package io.quorumlock.spring.schedule.stored;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import io.quorumlock.Checkpoint;
import io.quorumlock.node.SavedValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for the values that jobs save, with seeded random values. */
class SavedValuesTests {

	private static final Instant NOW = Instant.parse("2030-01-31T06:00:00Z");

	private final SplittableRandom random = new SplittableRandom(36);

	@Test
	@SuppressWarnings("EnumOrdinal")
	void historyIsReadAsItWasSavedAndStaysWithinItsRoom() {
		RunHistory history = RunHistory.EMPTY;
		for (int i = 1; i <= 300; i++) {
			history = history
				.add(HistoryEntry.begun(new SavedRun(NOW, NOW, NOW, null, "i".repeat(200)), NOW.minusSeconds(i)))
				.end(NOW.plusSeconds(i), HistoryEntry.Outcome.values()[1 + i % 4], anyText());
			assertThat(history.runs()).hasSize(Math.min(i, 20));
			assertThat(RunHistory.of(Optional.of(saved(history.text())))).isEqualTo(history);
			assertThat(history.text().getBytes(StandardCharsets.UTF_8).length).isLessThan(SavedValue.MAX_RUNS_BYTES);
		}
	}

	@Test
	void storedLinesOpen() {
		assertThat(RunHistory.of(Optional.of(saved("1000 2000 a 30 FAILED no stock\nnonsense"))).runs())
			.containsExactly(new HistoryEntry(Instant.ofEpochSecond(1), Instant.ofEpochSecond(2), "a",
					Duration.ofMillis(30), HistoryEntry.Outcome.FAILED, "no stock"));
		assertThat(RunHistory.of(Optional.of(saved("v2 other"))).isOfNewerVersion()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "-, false", "2030-01-01T00:00:00Z - a, true", "2030-01-01T00:00:00Z 2030-01-31T06:00:01Z a, true",
			"2030-01-01T00:00:00Z 2030-01-31T06:00:00Z a, false", "v2 other, true" })
	void pauseHoldsUntilItsEnd(String text, boolean holds) {
		assertThat(JobPause.read(saved(text), NOW) != null).isEqualTo(holds);
	}

	@Test
	void labeledPauseIsReadByItsOwnJobAndByEarlierVersions() {
		for (int i = 0; i < 300; i++) {
			PauseScope scope = PauseScope.of(anyText());
			String pause = (i % 3 == 0) ? JobPause.NONE
					: new JobPause(NOW.minusMillis(125L * i), null, anyText()).text();
			String labeled = scope.label(pause);
			assertThat(scope.unlabel(labeled)).isEqualTo(pause);
			assertThat(scope.unlabel(i + " " + labeled)).isEqualTo(i + " " + pause);
			assertThat(scope.unlabel(pause)).isEqualTo(pause);
			assertThat(PauseScope.of(null).unlabel(labeled)).isEqualTo(pause);
			assertThat(PauseScope.of("other").unlabel(labeled)).isNull();
			assertThat(JobPause.read(saved(labeled), NOW) == null).isEqualTo(i % 3 == 0);
		}
	}

	@Test
	void earlierVersionsDoNotTakeTheLabelForAPartOfTheInstance() {
		String labeled = PauseScope.of("sync-east").label(new JobPause(NOW, null, "pod-1").text());
		assertThat(JobPause.read(saved(labeled), NOW)).extracting(JobPause::instance).isEqualTo("pod-1");
	}

	@Test
	void damagedValuesBreakNothing() {
		for (int i = 0; i < 300; i++) {
			assertThat(RunHistory.of(Optional.of(saved(anyText()))).runs()).isEmpty();
			assertThat(JobPause.read(saved(anyText() + "x"), NOW)).isNotNull();
			assertThat(RoundProgress.read(anyText())).isNull();
			assertThat(ScheduleInForce.read(anyText())).isNull();
			assertThat(PauseCommand.read("x" + anyText())).isNull();
			assertThat(ItemRecord.parse("1 2 3 0 a\nx" + anyText()).attempt()).isNull();
		}
	}

	@Test
	void errorNamesItsRootCause() {
		Exception wrapped = new IllegalStateException("Could not run " + "select ".repeat(100),
				new RuntimeException(new IOException("Connection refused")));
		HistoryEntry run = new HistoryEntry(NOW, NOW, "a", null, HistoryEntry.Outcome.FAILED,
				HistoryEntry.describe(wrapped));
		assertThat(run.error()).startsWith("IllegalStateException: Could not run")
			.endsWith(", caused by IOException: Connection refused");
	}

	@Test
	void itemIsReadAsItWasSavedAndFitsACheckpoint() {
		for (int i = 0; i < 300; i++) {
			List<ItemStep.Id> done = IntStream.range(0, this.random.nextInt(ItemRecord.MAX_STEPS + 1))
				.mapToObj((position) -> new ItemStep.Id(position, "abcdef", this.random.nextInt(position + 1)))
				.toList();
			SavedRun run = new SavedRun(NOW, NOW, NOW, null, "i".repeat(HistoryEntry.MAX_INSTANCE_BYTES));
			ItemRecord item = new ItemRecord(run, NOW, this.random.nextBoolean() ? NOW : null, done,
					this.random.nextBoolean() ? "e" + anyText() : null);
			assertThat(ItemRecord.parse(item.text())).isEqualTo(item);
			assertThat(SavedRun.parse(item.text()).dueAt()).as("as version 0.3 reads it").isEqualTo(NOW);
			assertThat(item.text().getBytes(StandardCharsets.UTF_8).length).isLessThan(Checkpoint.MAX_BYTES);
		}
	}

	@Test
	void progressIsReadAsItWasSavedAndStaysWithinItsRoom() {
		HistoryEntry round = new HistoryEntry(NOW, NOW, "a", null, HistoryEntry.Outcome.RUNNING, null);
		RoundProgress progress = null;
		for (int i = 0; i < 100; i++) {
			RoundReport report = new RoundReport(round, false, true, null,
					List.of(new ItemProgress.Failure(anyText(), anyText())), new RoundProgress.Counts(500, i, 1, 2, 1));
			progress = RoundProgress.with(progress, report, "pod-" + i,
					new RoundProgress.Worker(4, new ItemProgress.Running(anyText(), "pod-" + i, NOW), NOW), NOW);
			RoundProgress read = RoundProgress.read(progress.text());
			assertThat(read.failures()).isEqualTo(progress.failures());
			assertThat(read.counts()).isEqualTo(new RoundProgress.Counts(500, i, 1, 2 * (i + 1), i + 1));
			assertThat(progress.workers()).containsAll(read.workers());
			assertThat(read.workers()).hasSizeGreaterThanOrEqualTo(Math.min(i + 1, 20));
			assertThat(progress.text().getBytes(StandardCharsets.UTF_8).length).isLessThan(SavedValue.MAX_RUNS_BYTES);
		}
	}

	@Test
	void commandsAndSchedulesAreReadAsTheyWereSaved() {
		ScheduleInForce inForce = null;
		for (int i = 0; i < 300; i++) {
			Instant time = NOW.plusMillis(this.random.nextInt());
			PauseCommand command = new PauseCommand(time.toEpochMilli(),
					this.random.nextBoolean() ? JobPause.NONE : new JobPause(time, null, "pod " + i).text());
			assertThat(PauseCommand.read(command.text())).isEqualTo(command);
			inForce = ScheduleInForce.after(inForce, ShortDigest.of("" + this.random.nextInt(3)), time,
					(since) -> this.random.nextBoolean());
			assertThat(ScheduleInForce.read(inForce.text())).isEqualTo(inForce);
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
