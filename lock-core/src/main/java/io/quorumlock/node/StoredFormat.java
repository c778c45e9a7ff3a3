package io.quorumlock.node;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the format number of a stored or transmitted string, so that a string from a
 * newer version is not mistaken for a damaged string.
 * <p>
 * Strings in the first format have no number, because their readers do not expect one.
 * From the second format on, a string begins with {@code v}, the number, and the space or
 * tab that separates its fields.
 */
public final class StoredFormat {

	private static final Pattern NUMBERED = Pattern.compile("v([2-9]|[1-9][0-9]{1,8})[ \t]");

	private StoredFormat() {
	}

	/**
	 * Returns the format number of a string if it is higher than the number that the
	 * reader knows, and otherwise empty.
	 */
	public static OptionalInt newerThan(int known, String text) {
		Matcher matcher = NUMBERED.matcher(text);
		int format = matcher.lookingAt() ? Integer.parseInt(matcher.group(1)) : 1;
		return (format > known) ? OptionalInt.of(format) : OptionalInt.empty();
	}

}
