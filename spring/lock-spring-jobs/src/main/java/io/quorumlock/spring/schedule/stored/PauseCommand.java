package io.quorumlock.spring.schedule.stored;

import java.time.Duration;
import java.time.Instant;

import io.quorumlock.Checkpoint;
import io.quorumlock.node.LineCodec;
import org.jspecify.annotations.Nullable;

/**
 * The latest command to pause or to resume a job.
 *
 * @param order a number that rises with each command, and is close to its time in
 * milliseconds, so that it also rises after the store has lost the former commands
 * @param pause the saved form of the {@link JobPause}, or {@link JobPause#NONE} for a
 * resume
 */
public record PauseCommand(long order, String pause) {

	public static @Nullable PauseCommand read(String text) {
		return LineCodec.read(text, (fields) -> new PauseCommand(fields.number(), fields.rest()));
	}

	/**
	 * Creates a command that is ordered after a former command, even if the clock is
	 * behind.
	 */
	public static PauseCommand after(@Nullable PauseCommand former, String pause, Instant time) {
		return new PauseCommand(Math.max(time.toEpochMilli(), (former != null) ? former.order + 1 : 0), pause);
	}

	public static @Nullable PauseCommand later(@Nullable PauseCommand one, @Nullable PauseCommand other) {
		return (one == null || (other != null && other.order > one.order)) ? other : one;
	}

	/** Returns the pause that is in force, or {@code null} if there is none. */
	public @Nullable JobPause pauseAt(Instant now) {
		return JobPause.read(new Checkpoint.Saved(this.pause, Duration.ofMillis(now.toEpochMilli() - this.order)), now);
	}

	public String text() {
		return LineCodec.join(this.order, this.pause);
	}

}
