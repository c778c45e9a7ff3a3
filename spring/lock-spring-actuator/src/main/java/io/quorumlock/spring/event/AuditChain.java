package io.quorumlock.spring.event;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.function.Predicate;

import io.quorumlock.node.StoredFormat;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.audit.AuditEvent;

/**
 * Writes and reads audit events as a chain of lines. Each line contains the hash of the
 * previous line, so a reader notices a line that was changed, removed or inserted. Old
 * lines may be removed from the beginning without breaking the chain.
 * <p>
 * A line has these fields, separated by tabs: the time, the type, the principal, the
 * names and values of the data, the hash of the previous line, and the SHA-256 of all
 * those fields. A later format must begin with its version number and keep the two hashes
 * at the end, so that older versions can still verify and continue the chain.
 */
final class AuditChain {

	/**
	 * The hash that the first line of a chain uses in place of a previous line's hash.
	 */
	static final String ORIGIN = "0".repeat(64);

	/** The type of the event that a reader inserts where the chain is broken. */
	static final String BROKEN = "AUDIT_CHAIN_BROKEN";

	/** The type of the event that a reader returns for a line in a later format. */
	static final String NEWER = "AUDIT_FORMAT_NEWER";

	private static final int FORMAT = 1;

	private static final String SEPARATOR = "\t";

	private AuditChain() {
	}

	static String write(AuditEvent event, String hashBefore) {
		StringJoiner parts = new StringJoiner(SEPARATOR);
		parts.add(event.getTimestamp().toString()).add(escape(event.getType())).add(escape(event.getPrincipal()));
		event.getData().forEach((name, value) -> parts.add(escape(name)).add(escape(String.valueOf(value))));
		parts.add(hashBefore);
		return parts + SEPARATOR + sha256(parts.toString());
	}

	static String hash(String line) {
		return line.substring(line.lastIndexOf(SEPARATOR) + 1);
	}

	/** Reads and verifies lines, the oldest first. */
	static List<AuditEvent> read(List<String> lines) {
		List<AuditEvent> events = new ArrayList<>();
		Instant time = Instant.EPOCH;
		String before = null;
		for (int i = 0; i < lines.size(); i++) {
			String line = lines.get(i);
			if (line.isEmpty()) {
				continue;
			}
			AuditEvent event = parse(line, time);
			time = (event != null) ? event.getTimestamp() : time;
			if (event == null || (before != null && !line.endsWith(SEPARATOR + before + SEPARATOR + hash(line)))) {
				events.add(new AuditEvent(time, "", BROKEN, Map.of("line", Integer.toString(i + 1))));
			}
			if (event != null) {
				events.add(event);
			}
			before = (event != null) ? hash(line) : null;
		}
		return events;
	}

	/**
	 * Returns the event in a line, or {@code null} if the line is damaged or was changed.
	 * @param before the time to use for a line in a later format
	 */
	static @Nullable AuditEvent parse(String line, Instant before) {
		String hash = hash(line);
		if (hash.length() == line.length()
				|| !sha256(line.substring(0, line.length() - hash.length() - 1)).equals(hash)) {
			return null;
		}
		OptionalInt newer = StoredFormat.newerThan(FORMAT, line);
		if (newer.isPresent()) {
			return new AuditEvent(before, "", NEWER, Map.of("format", Integer.toString(newer.getAsInt())));
		}
		String[] parts = line.split(SEPARATOR, -1);
		if (parts.length < 5 || parts.length % 2 == 0) {
			return null;
		}
		Map<String, Object> data = new LinkedHashMap<>();
		for (int i = 3; i < parts.length - 2; i += 2) {
			data.put(unescape(parts[i]), unescape(parts[i + 1]));
		}
		try {
			return new AuditEvent(Instant.parse(parts[0]), unescape(parts[2]), unescape(parts[1]), data);
		}
		catch (DateTimeException ex) {
			return null;
		}
	}

	static Predicate<AuditEvent> matching(@Nullable String principal, @Nullable Instant after, @Nullable String type) {
		return (event) -> (principal == null || event.getPrincipal().equals(principal))
				&& (after == null || event.getTimestamp().isAfter(after))
				&& (type == null || event.getType().equals(type));
	}

	static String sha256(String text) {
		try {
			byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
			return HexFormat.of().formatHex(digest);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("SHA-256 is not available", ex);
		}
	}

	private static String escape(String text) {
		return text.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n").replace("\r", "\\r");
	}

	private static String unescape(String text) {
		StringBuilder result = new StringBuilder(text.length());
		for (int i = 0; i < text.length(); i++) {
			char character = text.charAt(i);
			if (character == '\\' && i + 1 < text.length()) {
				char escaped = text.charAt(++i);
				result.append((escaped == 't') ? '\t' : (escaped == 'n') ? '\n' : (escaped == 'r') ? '\r' : escaped);
			}
			else {
				result.append(character);
			}
		}
		return result.toString();
	}

}
