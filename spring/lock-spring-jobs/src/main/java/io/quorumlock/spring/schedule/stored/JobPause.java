package io.quorumlock.spring.schedule.stored;

import java.time.Instant;

import io.quorumlock.Checkpoint;
import io.quorumlock.node.LineCodec;
import io.quorumlock.node.StoredFormat;
import org.jspecify.annotations.Nullable;

/**
 * The pause of a job.
 *
 * @param until when the pause ends, or {@code null} if it lasts until somebody resumes
 * the job
 * @param instance the instance through which the operator has paused the job
 */
public record JobPause(Instant since, @Nullable Instant until, String instance) {

	/** The value that is saved in place of a pause when the job is resumed. */
	public static final String NONE = "-";

	private static final int FORMAT = 1;

	/**
	 * Returns the pause that a saved value describes, or {@code null} if the job is not
	 * paused now. A value that this version cannot read counts as a pause without an end,
	 * so that the job does not run against an operator's wish.
	 */
	static @Nullable JobPause read(Checkpoint.Saved saved, Instant now) {
		if (saved.text().equals(NONE)) {
			return null;
		}
		JobPause pause = LineCodec.read(saved.text(), (fields) -> new JobPause(Instant.parse(fields.next()),
				fields.optional().map(Instant::parse).orElse(null), fields.rest()));
		if (pause == null) {
			return new JobPause(now.minus(saved.age()), null,
					StoredFormat.newerThan(FORMAT, saved.text()).isPresent() ? "a newer version" : "unknown");
		}
		return (pause.until == null || pause.until.isAfter(now)) ? pause : null;
	}

	public String text() {
		return LineCodec.join(this.since, this.until, this.instance);
	}

}
