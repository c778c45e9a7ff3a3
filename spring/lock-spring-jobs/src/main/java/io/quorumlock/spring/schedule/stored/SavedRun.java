package io.quorumlock.spring.schedule.stored;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;

import io.quorumlock.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * The last run of a job, as it is saved for all instances. Its instants come from the
 * clock of the instance that ran it.
 *
 * @param dueAt the scheduled time of the run
 * @param succeededAt when a run last ended without an exception, or {@code null} if none
 * has
 * @param instance the id of the instance that ran the job
 */
public record SavedRun(Instant dueAt, Instant startedAt, Instant endedAt, @Nullable Instant succeededAt,
		String instance) {

	/** How long the store keeps a run. Two years leave a margin even for a yearly job. */
	public static final Duration RETENTION = Duration.ofDays(2 * 366);

	/** The number of the format in which runs are saved. */
	public static final int FORMAT = 1;

	/**
	 * The greatest difference between the clocks of two instances that is believed. A
	 * saved time that lies further in the future comes from a wrong clock, and must not
	 * keep other instances from running the job.
	 */
	public static final Duration LARGEST_SKEW = Duration.ofMinutes(1);

	private static final long NEVER = 0;

	/**
	 * Truncates the instants to the milliseconds that are saved, so that a run that is
	 * read back equals the run that was saved.
	 */
	public SavedRun {
		dueAt = dueAt.truncatedTo(ChronoUnit.MILLIS);
		startedAt = startedAt.truncatedTo(ChronoUnit.MILLIS);
		endedAt = endedAt.truncatedTo(ChronoUnit.MILLIS);
		succeededAt = (succeededAt != null) ? succeededAt.truncatedTo(ChronoUnit.MILLIS) : null;
	}

	public static SavedRun parse(String text) {
		String[] parts = text.split(" ", 5);
		Instant[] instants = Arrays.stream(parts)
			.limit(4)
			.map((part) -> Instant.ofEpochMilli(Long.parseLong(part)))
			.toArray(Instant[]::new);
		return new SavedRun(instants[0], instants[1], instants[2],
				(instants[3].toEpochMilli() != NEVER) ? instants[3] : null, parts[4]);
	}

	public String text() {
		long success = (this.succeededAt != null) ? this.succeededAt.toEpochMilli() : NEVER;
		return this.dueAt.toEpochMilli() + " " + this.startedAt.toEpochMilli() + " " + this.endedAt.toEpochMilli() + " "
				+ success + " " + this.instance;
	}

	/** Returns this run with another time of the last success. */
	public SavedRun succeeded(@Nullable Instant at) {
		return new SavedRun(this.dueAt, this.startedAt, this.endedAt, at, this.instance);
	}

	/**
	 * The last run of a job, and how long ago it was saved.
	 *
	 * @param age the time since the run was saved. The store measures it, so it is right
	 * even if the clocks of the instances differ
	 */
	public record Last(SavedRun run, Duration age) {

		public static Last of(Checkpoint.Saved saved) {
			return new Last(parse(saved.text()), saved.age());
		}

		public Duration sinceDue() {
			return Duration.between(this.run.dueAt, this.run.endedAt).plus(this.age);
		}

	}

}
