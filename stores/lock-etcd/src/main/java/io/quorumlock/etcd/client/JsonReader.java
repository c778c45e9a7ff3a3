package io.quorumlock.etcd.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads JSON as RFC 8259 defines it. Spring Boot 3.5 and 4 come with different JSON
 * libraries, and an application need not have any, so this module uses none.
 * {@link ResponseBody} limits the size of the input.
 */
final class JsonReader {

	/** The deepest nesting that is accepted. The answers of etcd have nine levels. */
	static final int MAX_DEPTH = 32;

	private static final Pattern NUMBER = Pattern.compile("-?(?:0|[1-9]\\d*+)(?:\\.\\d++)?(?:[eE][+-]?\\d++)?");

	private final String input;

	private int position;

	private JsonReader(String input) {
		this.input = input;
	}

	/**
	 * Reads a text that consists of one value.
	 * @throws IllegalArgumentException if the text is not JSON, or is nested too deeply.
	 * The message does not quote the text, which may contain a token
	 */
	static Json read(String input) {
		JsonReader reader = new JsonReader(input);
		Json value = reader.value(0);
		reader.skipSpace();
		if (reader.position < input.length()) {
			throw reader.malformed();
		}
		return value;
	}

	private Json value(int depth) {
		if (accept("\"")) {
			return new Json(restOfString());
		}
		if (depth < MAX_DEPTH && accept("{")) {
			return new Json(restOfObject(depth + 1));
		}
		if (depth < MAX_DEPTH && accept("[")) {
			return new Json(restOfArray(depth + 1));
		}
		if (accept("true")) {
			return new Json(true);
		}
		if (accept("false")) {
			return new Json(false);
		}
		return new Json(accept("null") ? null : number());
	}

	private Map<String, Json> restOfObject(int depth) {
		Map<String, Json> fields = new HashMap<>();
		if (!accept("}")) {
			do {
				expect("\"");
				String name = restOfString();
				expect(":");
				fields.put(name, value(depth));
			}
			while (accept(","));
			expect("}");
		}
		return fields;
	}

	private List<Json> restOfArray(int depth) {
		List<Json> items = new ArrayList<>();
		if (!accept("]")) {
			do {
				items.add(value(depth));
			}
			while (accept(","));
			expect("]");
		}
		return items;
	}

	private String restOfString() {
		StringBuilder text = new StringBuilder();
		int plainFrom = this.position;
		for (char next = next(); next != '"'; next = next()) {
			if (next < ' ') {
				throw malformed();
			}
			if (next == '\\') {
				text.append(this.input, plainFrom, this.position - 1).append(escaped());
				plainFrom = this.position;
			}
		}
		String plain = this.input.substring(plainFrom, this.position - 1);
		return text.isEmpty() ? plain : text.append(plain).toString();
	}

	private char escaped() {
		char letter = next();
		if (letter != 'u') {
			int index = "\"\\/bfnrt".indexOf(letter);
			if (index < 0) {
				throw malformed();
			}
			return "\"\\/\b\f\n\r\t".charAt(index);
		}
		int code = 0;
		for (int i = 0; i < 4; i++) {
			char digit = next();
			if (!HexFormat.isHexDigit(digit)) {
				throw malformed();
			}
			code = code * 16 + HexFormat.fromHexDigit(digit);
		}
		return (char) code;
	}

	private String number() {
		Matcher matcher = NUMBER.matcher(this.input).region(this.position, this.input.length());
		if (!matcher.lookingAt()) {
			throw malformed();
		}
		this.position = matcher.end();
		return matcher.group();
	}

	private char next() {
		if (this.position == this.input.length()) {
			throw malformed();
		}
		return this.input.charAt(this.position++);
	}

	private void expect(String token) {
		if (!accept(token)) {
			throw malformed();
		}
	}

	private boolean accept(String token) {
		skipSpace();
		boolean found = this.input.startsWith(token, this.position);
		this.position += found ? token.length() : 0;
		return found;
	}

	private void skipSpace() {
		while (this.position < this.input.length() && " \t\r\n".indexOf(this.input.charAt(this.position)) >= 0) {
			this.position++;
		}
	}

	private IllegalArgumentException malformed() {
		return new IllegalArgumentException("The JSON is malformed or nested too deeply at position " + this.position);
	}

}
