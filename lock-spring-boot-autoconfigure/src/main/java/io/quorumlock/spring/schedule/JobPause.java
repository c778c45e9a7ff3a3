package io.quorumlock.spring.schedule;

import java.time.Instant;

import io.quorumlock.Checkpoint;
import io.quorumlock.node.StoredFormat;
import io.quorumlock.node.Words;
import org.jspecify.annotations.Nullable;

/**
 * The pause of a job, and the instance on which it was asked for. Without an end, it
 * lasts until somebody resumes the job.
 */
public record JobPause(Instant since, @Nullable Instant until, String instance) {

	/** Saved in place of a pause that was ended. */
	static final String NONE = "-";

	private static final int FORMAT = 1;

	/**
	 * What this version cannot read is a pause without an end, as somebody has meant
	 * something by it.
	 */
	static @Nullable JobPause read(Checkpoint.Saved saved, Instant now) {
		if (saved.text().equals(NONE)) {
			return null;
		}
		JobPause pause = Words.read(saved.text(), (words) -> new JobPause(Instant.parse(words.next()),
				words.optional().map(Instant::parse).orElse(null), words.rest()));
		if (pause == null) {
			return new JobPause(now.minus(saved.age()), null,
					StoredFormat.newerThan(FORMAT, saved.text()).isPresent() ? "a newer version" : "unknown");
		}
		return (pause.until == null || pause.until.isAfter(now)) ? pause : null;
	}

	String text() {
		return Words.join(this.since, this.until, this.instance);
	}

}
