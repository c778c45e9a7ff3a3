package io.quorumlock.spring.schedule.stored;

import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The jobs for which a pause or a resume is meant. Jobs that have the same method but
 * different locks, such as {@code sync-eu} and {@code sync-us}, share some of the keys
 * under which a pause is saved. The saved text therefore has a <em>label</em> for the
 * lock. Versions up to 0.4 allow no further word, so the label consists of six digits
 * after the milliseconds of the pause's start. Those versions write only milliseconds,
 * and copy a text as it is. A text without a label is meant for every job that reads it.
 *
 * @param digest the digest of the lock's name, or {@code null} for a job that writes no
 * label and obeys every text
 */
public record PauseScope(@Nullable String digest) {

	private static final int LABELS = 1_000_000;

	/**
	 * Matches the number of a command if there is one, the start, the label, and the
	 * rest.
	 */
	private static final Pattern LABELED = Pattern
		.compile("(?s)((?:\\d+ )?[-\\d]{10}T[:\\d]{8})(\\.\\d{3})(\\d{6})(Z .*)");

	private static final Pattern UNLABELED = Pattern.compile("(?s)([-\\d]{10}T[:\\d]{8})(\\.\\d{3})?(Z .*)");

	/** The fraction that {@link Instant#toString()} leaves out. */
	private static final String NO_MILLIS = ".000";

	/**
	 * A resume in a form that can have a label: a pause that has ended long ago.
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
		Matcher text = UNLABELED.matcher(pause.equals(JobPause.NONE) ? RESUMED : pause);
		return (this.digest == null || !text.matches()) ? pause : text.group(1)
				+ Objects.requireNonNullElse(text.group(2), NO_MILLIS) + digits(this.digest) + text.group(3);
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
		if (this.digest != null && !digits(this.digest).equals(labeled.group(3))) {
			return null;
		}
		return (labeled.group(1) + labeled.group(2).replace(NO_MILLIS, "") + labeled.group(4)).replace(RESUMED,
				JobPause.NONE);
	}

	private static String digits(String digest) {
		return String.format(Locale.ROOT, "%06d", Long.parseLong(digest, 16) % LABELS);
	}

}
