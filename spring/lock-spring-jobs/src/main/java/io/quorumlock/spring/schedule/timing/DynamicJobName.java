package io.quorumlock.spring.schedule.timing;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

import io.quorumlock.LockName;

/**
 * Identifies a dynamic job by its lock. A name has no {@code @}, so that character
 * separates it from the key, and unlike a slash, it can be part of a path segment.
 */
public record DynamicJobName(LockName lock) {

	private static final char SEPARATOR = '@';

	/** Matches the keys that need no encoding in a URL. */
	private static final Pattern PLAIN = Pattern.compile("[\\w.:@-]{1,100}");

	private static final int DIGEST_LENGTH = 32;

	/**
	 * Returns the job that has the given {@link #name}.
	 * @throws IllegalArgumentException if no job can have that name
	 */
	public static DynamicJobName parse(String name) {
		int separator = name.indexOf(SEPARATOR);
		return new DynamicJobName((separator < 0) ? LockName.of(name)
				: LockName.of(name.substring(0, separator), name.substring(separator + 1)));
	}

	/** Returns whether a name or an id belongs to a job with a key. */
	public static boolean hasKey(String name) {
		return name.indexOf(SEPARATOR) >= 0;
	}

	/** Returns the name without the key, which is the tag of the job's meters. */
	public String group() {
		return this.lock.name();
	}

	/**
	 * Returns the name that people see, such as {@code billing@42}. That is the id if the
	 * key has characters that would break a line of the log.
	 */
	public String name() {
		if (this.lock.keys().isEmpty()) {
			return group();
		}
		String key = this.lock.keys().get(0);
		boolean isPrintable = this.lock.toString().equals(group() + "/" + key);
		return isPrintable ? group() + SEPARATOR + key : id();
	}

	/**
	 * Returns the name for the store and for URLs, which has a digest in place of an
	 * unusual key. The id is part of the stored format.
	 */
	public String id() {
		if (this.lock.keys().isEmpty()) {
			return group();
		}
		String key = this.lock.keys().get(0);
		if (PLAIN.matcher(key).matches()) {
			return group() + SEPARATOR + key;
		}
		String digest = LockName.keyOf(key.getBytes(StandardCharsets.UTF_8));
		return group() + SEPARATOR + "~" + digest.substring(digest.length() - DIGEST_LENGTH);
	}

}
