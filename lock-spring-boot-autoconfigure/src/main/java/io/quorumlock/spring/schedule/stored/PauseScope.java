package io.quorumlock.spring.schedule.stored;

import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The jobs for which a pause or a resume is meant. Jobs that have the same method but
 * different locks, such as {@code sync-eu} and {@code sync-us}, share some of the keys
 * under which a pause is saved. The saved text therefore ends with a <em>label</em> for
 * the lock, which versions up to 0.4 take for a part of the instance's id. A text without
 * a label is meant for every job that reads it.
 *
 * @param digest the digest of the lock's name, or {@code null} for a job that writes no
 * label and obeys every text
 */
public record PauseScope(@Nullable String digest) {

	private static final String LABEL = " lock:";

	private static final Pattern LABELED = Pattern.compile("(?s)(.*)" + LABEL + "([0-9a-f]{12})");

	/**
	 * A resume in a form that can have a label: a pause that has ended long ago. Earlier
	 * versions would take {@link JobPause#NONE} with a label for an endless pause.
	 */
	private static final String RESUMED = new JobPause(Instant.EPOCH, Instant.EPOCH, "resumed").text();

	/**
	 * Returns the scope of a job, given the name that sets it apart from others with its
	 * method.
	 */
	public static PauseScope of(@Nullable String name) {
		return new PauseScope((name != null) ? ShortDigest.of(name) : null);
	}

	/** Returns the form in which the text of a {@link JobPause} or a resume is saved. */
	public String label(String pause) {
		return (this.digest == null) ? pause : (pause.equals(JobPause.NONE) ? RESUMED : pause) + LABEL + this.digest;
	}

	/**
	 * Removes the label from a saved text that ends with a pause or a resume.
	 * @return the text, or {@code null} if it is meant for another job
	 */
	public @Nullable String unlabel(String saved) {
		Matcher labeled = LABELED.matcher(saved);
		if (!labeled.matches()) {
			return saved;
		}
		return (this.digest == null || this.digest.equals(labeled.group(2)))
				? labeled.group(1).replace(RESUMED, JobPause.NONE) : null;
	}

}
