package io.quorumlock.etcd.client;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * A value in an answer of etcd. The gateway leaves out the fields that have their default
 * value, so a missing value reads as empty, zero or {@code false}.
 *
 * @param value a map, a list, a string, a boolean or {@code null}. A number is kept as a
 * string, which is how the gateway sends most numbers anyway
 */
record Json(@Nullable Object value) {

	private static final Json MISSING = new Json(null);

	/** Returns a string as a JSON literal that consists of ASCII characters. */
	static String quote(String text) {
		StringBuilder literal = new StringBuilder("\"");
		for (int i = 0; i < text.length(); i++) {
			char next = text.charAt(i);
			if (next < ' ' || next > '~' || next == '"' || next == '\\') {
				literal.append("\\u").append(Integer.toHexString(0x10000 | next), 1, 5);
			}
			else {
				literal.append(next);
			}
		}
		return literal.append('"').toString();
	}

	Json get(String field) {
		return (this.value instanceof Map<?, ?> fields && fields.get(field) instanceof Json found) ? found : MISSING;
	}

	List<Json> items() {
		return (this.value instanceof List<?> items) ? items.stream().map(Json.class::cast).toList() : List.of();
	}

	String text() {
		return (this.value instanceof String text) ? text : "";
	}

	/**
	 * Returns the value as a number.
	 * @throws IllegalArgumentException if it is present and not a whole number
	 */
	long number() {
		return exists() ? Long.parseLong(text()) : 0;
	}

	boolean isTrue() {
		return Boolean.TRUE.equals(this.value);
	}

	boolean exists() {
		return this.value != null;
	}

}
