package io.quorumlock.node;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The number of the format in which a text was stored or sent, so that a text of a newer
 * version is not taken for a damaged one. The first format has no number, as its readers
 * know none. From the second one on, a text begins with {@code v}, the number, and the
 * blank or tab that separates its fields.
 */
public final class StoredFormat {

	private static final Pattern NUMBERED = Pattern.compile("v([2-9]|[1-9][0-9]{1,8})[ \t]");

	private StoredFormat() {
	}

	/** The number of a text's format, if that is higher than the one its reader knows. */
	public static OptionalInt newerThan(int known, String text) {
		Matcher matcher = NUMBERED.matcher(text);
		int format = matcher.lookingAt() ? Integer.parseInt(matcher.group(1)) : 1;
		return (format > known) ? OptionalInt.of(format) : OptionalInt.empty();
	}

}
