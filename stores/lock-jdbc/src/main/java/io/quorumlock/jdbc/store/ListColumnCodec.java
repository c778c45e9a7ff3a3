package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.quorumlock.node.NameRecord;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import org.jspecify.annotations.Nullable;

/** The columns of a name that hold lists, as text with one entry a line. */
final class ListColumnCodec {

	private static final String BLANK = " ";

	private ListColumnCodec() {
	}

	/**
	 * Writes a queue with one waiter on each line: session, lease, token and highest
	 * token.
	 */
	static @Nullable String queue(List<NameRecord.Waiter> queue) {
		return orNull(queue.stream()
			.map((waiter) -> String.join(BLANK, waiter.session().reveal(), "" + waiter.lease(), "" + waiter.token(),
					"" + waiter.highestToken()))
			.collect(Collectors.joining("\n")));
	}

	static List<NameRecord.Waiter> readQueue(@Nullable String text) {
		return (text == null) ? List.of() : text.lines().map((line) -> {
			String[] parts = line.split(BLANK, -1);
			return new NameRecord.Waiter(new SessionId(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]),
					Long.parseLong(parts[3]));
		}).toList();
	}

	/**
	 * Writes the column {@code texts}, whose name stands for the saved values. It has one
	 * value a line: key, token, revision, end of its retention, and the value.
	 */
	static @Nullable String savedValues(Map<String, NameRecord.Value> savedValues) {
		return orNull(savedValues.entrySet().stream().map((entry) -> {
			SavedValue saved = entry.getValue().saved();
			return String.join(BLANK, escape(entry.getKey()), "" + saved.token(), "" + saved.revision(),
					"" + entry.getValue().keptUntil(), escape(saved.value()));
		}).collect(Collectors.joining("\n")));
	}

	static Map<String, NameRecord.Value> readValues(@Nullable String text) {
		Map<String, NameRecord.Value> savedValues = new HashMap<>();
		if (text != null) {
			for (String line : text.split("\n", 0)) {
				String[] parts = line.split(BLANK, 5);
				savedValues.put(NameColumnCodec.unescape(parts[0]),
						new NameRecord.Value(new SavedValue(Long.parseLong(parts[1]), Long.parseLong(parts[2]),
								NameColumnCodec.unescape(parts[4])), Long.parseLong(parts[3])));
			}
		}
		return savedValues;
	}

	/** Returns a key or a value as it stands in a line of the column. */
	static String field(String text, Connection connection) throws SQLException {
		return NameColumnCodec.escapeForeign(escape(text), connection);
	}

	/** Escapes the separators, and the zero character, which PostgreSQL cannot store. */
	private static String escape(String text) {
		return text.replace("\\", "\\\\").replace("\n", "\\n").replace(" ", "\\s").replace("\0", "\\000");
	}

	private static @Nullable String orNull(String text) {
		return text.isEmpty() ? null : text;
	}

}
