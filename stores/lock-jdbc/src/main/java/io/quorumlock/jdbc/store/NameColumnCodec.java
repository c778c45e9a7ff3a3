package io.quorumlock.jdbc.store;

import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * Converts lock names, channels and messages to a form that the database can store.
 */
public final class NameColumnCodec {

	/** The longest name that fits into the index of every supported database. */
	private static final int MAX_LENGTH = 600;

	private static final int DIGEST = 40;

	private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u([0-9a-f]{4})|.)");

	private NameColumnCodec() {
	}

	/**
	 * Returns a name as it is stored. That is normally the name itself. It is the
	 * beginning of the name and a digest if the name is too long, has a character that
	 * the database cannot store, or ends with a blank, which MySQL ignores.
	 */
	public static String of(String name, Connection connection) throws SQLException {
		String storable = replaceForeign(name, connection, (character) -> "?");
		if (name.length() <= MAX_LENGTH && name.indexOf('\0') < 0 && !name.endsWith(" ") && storable.equals(name)) {
			return name;
		}
		return storable.substring(0, Math.min(name.length(), MAX_LENGTH - DIGEST)).replace("\0", "") + "#"
				+ digest(name);
	}

	/** A message as PostgreSQL can send it. It may contain a name. */
	static String message(String text, Connection connection) throws SQLException {
		return escapeForeign(text.replace("\\", "\\\\").replace("\0", "\\000"), connection);
	}

	/**
	 * Escapes what the encoding of the database lacks, in a text whose backslashes are
	 * escaped.
	 */
	static String escapeForeign(String text, Connection connection) throws SQLException {
		return replaceForeign(text, connection, (character) -> "\\u%04x".formatted(character));
	}

	/** Reverses the escaping of a message or a saved value. */
	public static String unescape(String text) {
		return ESCAPE.matcher(text)
			.replaceAll((found) -> Matcher.quoteReplacement((found.group(1) != null)
					? Character.toString(Integer.parseInt(found.group(1), 16)) : found.group()))
			.translateEscapes();
	}

	private static String replaceForeign(String text, Connection connection, IntFunction<String> replacement)
			throws SQLException {
		CharsetEncoder encoder = isAscii(text) ? null : encoder(connection);
		return (encoder == null) ? text
				: text.chars()
					.mapToObj((character) -> encoder.canEncode((char) character) ? Character.toString(character)
							: replacement.apply(character))
					.collect(Collectors.joining());
	}

	// A loop instead of a stream, because this runs for each name of each statement
	private static boolean isAscii(String text) {
		for (int i = 0; i < text.length(); i++) {
			if (text.charAt(i) > 127) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Returns an encoder that tells which characters the database can store, or
	 * {@code null} if no character has to be replaced. Only PostgreSQL needs one, because
	 * its tables cannot choose their own encoding.
	 */
	private static @Nullable CharsetEncoder encoder(Connection connection) throws SQLException {
		if (Dialect.of(connection) != Dialect.POSTGRESQL) {
			return null;
		}
		String name = String.valueOf(PostgresDriver.of(connection).getParameterStatus("server_encoding"))
			.replace("WIN", "cp")
			.replace("KOI8", "KOI8-")
			.replace("ISO_8859_", "ISO-8859-")
			.replace("LATIN7", "ISO-8859-13");
		// For encodings with several bytes, the tables of Java and of the server differ
		CharsetEncoder encoder = Charset.isSupported(name) ? Charset.forName(name).newEncoder() : null;
		return (encoder != null && encoder.maxBytesPerChar() == 1) ? encoder : null;
	}

	/** The name of a channel on which messages are published. */
	public static String channel(String channel) {
		return "lock_" + digest(channel).replace('-', '_');
	}

	static String digest(String text) {
		return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
	}

}
