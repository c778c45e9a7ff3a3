package io.quorumlock.node;

import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the one-line messages that nodes and instances exchange. A message
 * consists of fields separated by single spaces, and its first field says what the other
 * fields mean.
 */
public final class LineCodec {

	/**
	 * The longest message that is accepted. It leaves room for any lock name and a few
	 * more fields.
	 */
	private static final int MAX_LENGTH = 4096;

	private static final String NONE = "-";

	private final String text;

	private int position;

	private LineCodec(String text) {
		this.text = text;
	}

	public static String join(@Nullable Object... fields) {
		return Stream.of(fields).map((field) -> Objects.toString(field, NONE)).collect(Collectors.joining(" "));
	}

	/**
	 * Parses a message with the given reader. Anybody may publish on a channel, so a line
	 * with too few, too many or invalid fields yields {@code null} instead of an
	 * exception.
	 */
	public static <T> @Nullable T read(String text, Function<LineCodec, @Nullable T> reader) {
		try {
			LineCodec fields = new LineCodec(text);
			T message = (text.length() <= MAX_LENGTH) ? reader.apply(fields) : null;
			return (fields.position > text.length()) ? message : null;
		}
		catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeParseException ex) {
			return null;
		}
	}

	public String next() {
		int blank = this.text.indexOf(' ', this.position);
		return (blank >= 0) ? until(blank) : rest();
	}

	/** Returns the rest of the message, such as a lock name, which may contain spaces. */
	public String rest() {
		return until(this.text.length());
	}

	private String until(int end) {
		String field = this.text.substring(this.position, end);
		this.position = end + 1;
		return field;
	}

	public long number() {
		return Long.parseLong(next());
	}

	public Optional<String> optional() {
		return Optional.of(next()).filter((field) -> !field.equals(NONE));
	}

}
