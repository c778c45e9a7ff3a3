package io.quorumlock.spring.schedule.legacy;

import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Hides a label of six digits in the timestamp with which a saved pause begins, as its
 * microseconds and nanoseconds. {@code 08:00:00.250Z} with the label {@code 123456}
 * becomes {@code 08:00:00.250123456Z}.
 * <p>
 * There is no better way. Versions up to 0.4 read the same saved value and allow no
 * further field in it. They write only milliseconds, and copy a value as it is, so the
 * label neither disturbs them nor gets lost. This is a stored format.
 *
 * @param value the saved value without its label
 * @param label the six digits, or {@code null} if the value had no label
 */
public record LabelInTimestamp(String value, @Nullable String label) {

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

	/** Returns the label for a hexadecimal digest. */
	public static String labelOf(String digest) {
		return String.format(Locale.ROOT, "%06d", Long.parseLong(digest, 16) % LABELS);
	}

	/** Adds a label to a value, unless the value does not begin with a timestamp. */
	public static String hide(String label, String value) {
		Matcher parts = UNLABELED.matcher(value);
		return !parts.matches() ? value
				: parts.group(1) + Objects.requireNonNullElse(parts.group(2), NO_MILLIS) + label + parts.group(3);
	}

	/** Separates a saved value from its label. */
	public static LabelInTimestamp read(String saved) {
		Matcher parts = LABELED.matcher(saved);
		return !parts.matches() ? new LabelInTimestamp(saved, null) : new LabelInTimestamp(
				parts.group(1) + parts.group(2).replace(NO_MILLIS, "") + parts.group(4), parts.group(3));
	}

}
