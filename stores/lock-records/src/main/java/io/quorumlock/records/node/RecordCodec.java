package io.quorumlock.records.node;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;

import io.quorumlock.node.StoredFormat;

/**
 * Encodes and decodes the text of a record: the format {@code v1}, followed by fields
 * with single spaces between them. Strings are URL-encoded, so that the text is ASCII.
 */
final class RecordCodec {

	private static final String FORMAT = "v1";

	private final Iterator<String> remaining;

	private RecordCodec(List<String> remaining) {
		this.remaining = remaining.iterator();
	}

	/** Joins strings and numbers. */
	static String join(List<?> fields) {
		StringBuilder text = new StringBuilder(FORMAT);
		for (Object field : fields) {
			text.append(' ')
				.append((field instanceof String string) ? URLEncoder.encode(string, StandardCharsets.UTF_8) : field);
		}
		return text.toString();
	}

	/**
	 * Parses a text with the given reader, which has to read all fields.
	 * @param kind what the record describes, such as "a session"
	 * @throws UnreadableRecordException if the text is not such a record
	 */
	static <T> T read(String text, String kind, Function<RecordCodec, T> reader) {
		RecordCodec fields = new RecordCodec(Arrays.asList(text.split(" ", -1)));
		if (fields.remaining.next().equals(FORMAT)) {
			try {
				T result = reader.apply(fields);
				if (!fields.hasMore()) {
					return result;
				}
			}
			catch (IllegalArgumentException | NoSuchElementException ex) {
				// The exception may quote the record, so it is not passed on
			}
		}
		throw new UnreadableRecordException("the record of " + kind
				+ (StoredFormat.newerThan(1, text).isPresent()
						? " was written by a newer version of the lock library; upgrade this instance"
						: " is damaged; restore it, or stop all instances and delete it"));
	}

	boolean hasMore() {
		return this.remaining.hasNext();
	}

	String string() {
		return URLDecoder.decode(this.remaining.next(), StandardCharsets.UTF_8);
	}

	long number() {
		return Long.parseLong(this.remaining.next());
	}

}
