package io.quorumlock.spring.schedule.stored;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.node.LineCodec;
import org.jspecify.annotations.Nullable;

/**
 * The last run of an item, which is saved with the item's lock.
 * <p>
 * The saved value has two lines. The first is a {@link SavedRun} in the format of version
 * 0.3, and the second holds the other fields. Version 0.3 takes the second line for a
 * part of the instance's name, which it never uses, so both versions can read the value.
 *
 * @param attempt the start of the round in which the item ran, or {@code null} if version
 * 0.3 has saved the run
 * @param missedSince the first missed time that the item's run catches up
 * @param done the steps that have succeeded
 * @param error the error of the step that has failed, or {@code null}
 */
public record ItemRecord(SavedRun run, @Nullable Instant attempt, @Nullable Instant missedSince, List<ItemStep.Id> done,
		@Nullable String error) {

	/**
	 * The most steps that an item can have. The limit keeps its record small enough to be
	 * saved.
	 */
	public static final int MAX_STEPS = 30;

	public ItemRecord {
		error = (error != null) ? HistoryEntry.errorLine(error) : null;
	}

	public static ItemRecord parse(String text) {
		String[] lines = text.split("\n", 2);
		SavedRun run = SavedRun.parse(lines[0]);
		ItemRecord parsed = (lines.length < 2) ? null : LineCodec.read(lines[1], (fields) -> {
			Instant attempt = Instant.ofEpochMilli(fields.number());
			Instant missedSince = fields.optional().map(Long::parseLong).map(Instant::ofEpochMilli).orElse(null);
			List<ItemStep.Id> done = fields.optional()
				.stream()
				.flatMap((steps) -> Stream.of(steps.split(",")))
				.map(ItemStep.Id::parse)
				.toList();
			String error = fields.rest();
			return new ItemRecord(run, attempt, missedSince, done, error.isEmpty() ? null : error);
		});
		return (parsed != null) ? parsed
				: new ItemRecord(run, null, null, List.of(ItemStep.Id.OF_LEGACY_VERSION), null);
	}

	public String text() {
		if (this.attempt == null) {
			return this.run.text();
		}
		String steps = this.done.stream()
			.skip(Math.max(0, this.done.size() - MAX_STEPS))
			.map(ItemStep.Id::text)
			.collect(Collectors.joining(","));
		return this.run.text() + "\n"
				+ LineCodec.join(this.attempt.toEpochMilli(),
						(this.missedSince != null) ? this.missedSince.toEpochMilli() : null,
						steps.isEmpty() ? null : steps, Objects.toString(this.error, ""));
	}

	/**
	 * Returns the record as it counts for a round with the same scheduled time. A round
	 * that repeats a failed one gives failed items another attempt.
	 * @return the record, or {@code null} if nothing of it counts
	 */
	public @Nullable ItemRecord in(HistoryEntry round, boolean isRepeat) {
		if (this.attempt == null) {
			// Version 0.3 does not save whether the item has failed
			return (isRepeat && this.run.startedAt().isBefore(round.startedAt())) ? null : this;
		}
		return (isRepeat && this.attempt.isBefore(round.startedAt()))
				? new ItemRecord(this.run, this.attempt, this.missedSince, this.done, null) : this;
	}

}
