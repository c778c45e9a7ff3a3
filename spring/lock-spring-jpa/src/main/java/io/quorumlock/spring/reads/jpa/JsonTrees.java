package io.quorumlock.spring.reads.jpa;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.json.JsonParseException;
import org.springframework.boot.json.JsonParser;
import org.springframework.boot.json.JsonParserFactory;

/**
 * Compares JSON documents as trees. A database may reorder their keys, change their white
 * space and write their numbers in another form.
 */
final class JsonTrees {

	private static final JsonParser PARSER = JsonParserFactory.getJsonParser();

	private static final int DIGITS_OF_DOUBLE = 15;

	/**
	 * A number that may have more digits than that, without its sign and its exponent.
	 */
	private static final Pattern LONG_NUMBER = Pattern.compile("(?<![\\w.])(?=[\\d.]{16})\\d++(\\.\\d++)?");

	private JsonTrees() {
	}

	/** Returns {@code false} also if one of the documents cannot be parsed. */
	static boolean areEqual(String first, String second) {
		try {
			// The parser reads a fraction as a double, so it would miss its last digits
			return tree(first).equals(tree(second)) && longNumbers(first).equals(longNumbers(second));
		}
		catch (JsonParseException | NumberFormatException ex) {
			return false;
		}
	}

	private static List<?> tree(String document) {
		return PARSER.parseList("[" + document + "]").stream().map(JsonTrees::withExactNumbers).toList();
	}

	private static @Nullable Object withExactNumbers(@Nullable Object node) {
		if (node instanceof Map<?, ?> object) {
			Map<Object, @Nullable Object> members = new HashMap<>();
			object.forEach((name, value) -> members.put(name, withExactNumbers(value)));
			return members;
		}
		if (node instanceof List<?> array) {
			return array.stream().map(JsonTrees::withExactNumbers).toList();
		}
		return (node instanceof Number number) ? new BigDecimal(number.toString()).stripTrailingZeros() : node;
	}

	private static List<BigInteger> longNumbers(String document) {
		return LONG_NUMBER.matcher(document)
			.results()
			.map((number) -> new BigDecimal(number.group()).stripTrailingZeros())
			.filter((number) -> number.precision() > DIGITS_OF_DOUBLE)
			.map(BigDecimal::unscaledValue)
			.sorted()
			.toList();
	}

}
