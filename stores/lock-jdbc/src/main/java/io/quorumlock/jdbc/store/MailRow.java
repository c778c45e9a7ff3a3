package io.quorumlock.jdbc.store;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A row of {@code lock_session} that holds a part of a command or a notice. A text is
 * URL-encoded, so that every character set can store it, and is split into as many rows
 * as it needs.
 *
 * @param id the {@code id} of the row, which is the key of the text, a colon and the
 * number of the part
 * @param instance the column {@code holder}: the addressee of a command, or the author of
 * a notice
 * @param part the column {@code reply_channel}
 * @param parts the column {@code connection_number}: the number of rows of the text
 * @param remainingMillis the time until the row expires
 */
record MailRow(String id, String instance, String part, long parts, long remainingMillis) {

	private static final int PART_LENGTH = 255;

	private static final int DIGEST_LENGTH = 24;

	/** Returns a short name for a text, which has only letters and digits. */
	static String digest(String text) {
		return NameColumnCodec.digest(text).replace("-", "").substring(0, DIGEST_LENGTH);
	}

	/** Returns the rows of a text, which must not be empty. */
	static List<MailRow> split(String key, String instance, String text, Duration lifetime) {
		String encoded = URLEncoder.encode(text, StandardCharsets.UTF_8);
		int parts = (encoded.length() + PART_LENGTH - 1) / PART_LENGTH;
		return IntStream.range(0, parts)
			.mapToObj((i) -> new MailRow(key + ":" + i, instance,
					encoded.substring(i * PART_LENGTH, Math.min(encoded.length(), (i + 1) * PART_LENGTH)), parts,
					lifetime.toMillis()))
			.toList();
	}

	/**
	 * Returns the complete texts among some rows, the oldest first. The first row of a
	 * text says how many belong to it, so further rows of a longer, former text are
	 * ignored.
	 */
	static List<Text> join(List<MailRow> rows) {
		Map<String, MailRow> byId = new HashMap<>();
		rows.forEach((row) -> byId.put(row.id(), row));
		return rows.stream()
			.filter((row) -> row.id().endsWith(":0"))
			.sorted(Comparator.comparingLong(MailRow::remainingMillis))
			.flatMap((first) -> first.text(byId).stream())
			.toList();
	}

	private Optional<Text> text(Map<String, MailRow> byId) {
		String key = this.id.substring(0, this.id.lastIndexOf(':'));
		StringBuilder encoded = new StringBuilder();
		for (int i = 0; i < this.parts; i++) {
			MailRow row = byId.get(key + ":" + i);
			if (row == null) {
				return Optional.empty();
			}
			encoded.append(row.part());
		}
		try {
			return Optional
				.of(new Text(key, this.instance, URLDecoder.decode(encoded.toString(), StandardCharsets.UTF_8),
						Duration.ofMillis(this.remainingMillis)));
		}
		catch (IllegalArgumentException ex) {
			return Optional.empty();
		}
	}

	/** A command or a notice, put together from its rows. */
	record Text(String key, String instance, String text, Duration remaining) {
	}

}
