package io.quorumlock.etcd.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.quorumlock.testkit.Cases;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Tests for {@link JsonReader} and {@link Json}. */
class JsonReaderTests {

	private static final String SYNTAX = "{}[]\",:\\u0-9.eE+ tfn\n";

	private final Random random = new Random(Cases.seed());

	@Test
	void readsWhatWasWritten() {
		for (int i = 0; i < Cases.count(500, 10_000); i++) {
			StringBuilder text = new StringBuilder();
			Json value = generate(text, 0);
			assertThat(JsonReader.read(text.toString())).as("seed %d: %s", Cases.seed(), text).isEqualTo(value);
		}
	}

	@Test
	void refusesEveryDocumentThatWasCutShort() {
		for (int i = 0; i < Cases.count(50, 500); i++) {
			StringBuilder text = new StringBuilder("[");
			generate(text, 2);
			text.append(']');
			for (int length = 0; length < text.length(); length++) {
				String part = text.substring(0, length);
				assertThat(catchThrowable(() -> JsonReader.read(part))).as("seed %d: %s", Cases.seed(), part)
					.isInstanceOf(IllegalArgumentException.class);
			}
		}
	}

	@Test
	void readsOrRefusesDamagedDocumentsAndNeverQuotesThem() {
		for (int i = 0; i < Cases.count(1000, 20_000); i++) {
			StringBuilder text = new StringBuilder();
			generate(text, 1);
			text.setCharAt(this.random.nextInt(text.length()), SYNTAX.charAt(this.random.nextInt(SYNTAX.length())));
			Throwable failure = catchThrowable(() -> JsonReader.read(text.toString()));
			if (failure != null) {
				assertThat(failure).as("seed %d: %s", Cases.seed(), text)
					.isExactlyInstanceOf(IllegalArgumentException.class)
					.hasMessageMatching("The JSON is malformed or nested too deeply at position \\d+");
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "{\"a\":1,}", "[1,]", "[1 2]", "{a:1}", "{\"a\" 1}", "01", "1.", "-", "+1", "tru",
			"{}{}", "\"\\x\"", "\"\\u12g4\"", "\"\\u+123\"", "\"\t\"", "<html>" })
	void refusesWhatIsNotJson(String text) {
		assertThatIllegalArgumentException().isThrownBy(() -> JsonReader.read(text));
	}

	@Test
	void limitsTheNesting() {
		int depth = JsonReader.MAX_DEPTH;
		assertThat(JsonReader.read("[".repeat(depth) + "]".repeat(depth)).items()).hasSize(1);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> JsonReader.read("[".repeat(depth + 1) + "]".repeat(depth + 1)));
		assertThatIllegalArgumentException().isThrownBy(() -> JsonReader.read("{\"a\":".repeat(100_000)));
	}

	@Test
	void readsShortEscapes() {
		assertThat(JsonReader.read("\"a\\\"\\\\\\/\\b\\f\\n\\r\\tä\"").text()).isEqualTo("a\"\\/\b\f\n\r\tä");
	}

	@Test
	void missingFieldsHaveTheirDefaultValues() {
		Json missing = JsonReader.read("{}").get("header").get("revision");
		assertThat(missing.number()).isZero();
		assertThat(missing.text()).isEmpty();
		assertThat(missing.items()).isEmpty();
		assertThat(missing.isTrue()).isFalse();
	}

	/** Appends a random value to a text, and returns the value. */
	private Json generate(StringBuilder text, int depth) {
		text.append(" \t\r\n", 0, this.random.nextInt(5));
		return switch (this.random.nextInt((depth < 4) ? 7 : 5)) {
			case 0 -> literal(text, null);
			case 1 -> literal(text, this.random.nextBoolean());
			case 2 -> literal(text, Long.toString(this.random.nextLong()));
			case 3 -> literal(text, Double.toString(this.random.nextGaussian() * 1e7));
			case 4 -> new Json(string(text));
			case 5 -> array(text, depth);
			default -> object(text, depth);
		};
	}

	private static Json literal(StringBuilder text, Object value) {
		text.append(value);
		return new Json(value);
	}

	private String string(StringBuilder text) {
		StringBuilder value = new StringBuilder();
		for (int i = this.random.nextInt(8); i > 0; i--) {
			value.append((char) this.random.nextInt(this.random.nextBoolean() ? 128 : 65_536));
		}
		text.append(Json.quote(value.toString()));
		return value.toString();
	}

	private Json array(StringBuilder text, int depth) {
		List<Json> items = new ArrayList<>();
		text.append('[');
		for (int i = this.random.nextInt(4); i > 0; i--) {
			items.add(generate(text.append(items.isEmpty() ? "" : ","), depth + 1));
		}
		text.append(']');
		return new Json(items);
	}

	private Json object(StringBuilder text, int depth) {
		Map<String, Json> fields = new HashMap<>();
		text.append('{');
		for (int i = this.random.nextInt(4); i > 0; i--) {
			String name = string(text.append(fields.isEmpty() ? "" : " , "));
			fields.put(name, generate(text.append(':'), depth + 1));
		}
		text.append('}');
		return new Json(fields);
	}

}
