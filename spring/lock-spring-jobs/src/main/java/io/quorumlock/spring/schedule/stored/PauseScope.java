package io.quorumlock.spring.schedule.stored;

import java.time.Instant;

import io.quorumlock.spring.schedule.legacy.LabelInTimestamp;
import org.jspecify.annotations.Nullable;

/**
 * The jobs for which a pause or a resume is meant. Jobs that have the same method but
 * different locks, such as {@code sync-eu} and {@code sync-us}, share some of the keys
 * under which a pause is saved. The saved value therefore has a
 * {@linkplain LabelInTimestamp label} for the lock. A value without a label is meant for
 * every job that reads it.
 *
 * @param digest the digest of the lock's name, or {@code null} for a job that writes no
 * label and obeys every value
 */
public record PauseScope(@Nullable String digest) {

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

	/** Returns the form in which a {@link JobPause} or a resume is saved. */
	public String label(String pause) {
		return (this.digest == null) ? pause : LabelInTimestamp.hide(LabelInTimestamp.labelOf(this.digest),
				pause.equals(JobPause.NONE) ? RESUMED : pause);
	}

	/**
	 * Removes the label from a saved value that ends with a pause or a resume.
	 * @return the value, or {@code null} if it is meant for another job
	 */
	public @Nullable String unlabel(String saved) {
		LabelInTimestamp read = LabelInTimestamp.read(saved);
		if (read.label() == null) {
			return saved;
		}
		boolean isOwn = this.digest == null || LabelInTimestamp.labelOf(this.digest).equals(read.label());
		return isOwn ? read.value().replace(RESUMED, JobPause.NONE) : null;
	}

}
