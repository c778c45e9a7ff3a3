package io.quorumlock.spring.lock.key;

import java.lang.reflect.Method;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.Calendar;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.annotation.IllegalLockKeyException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Equal data takes the same lock, or is refused; a text that was stable stays.
 */
class KeyFormatterTests {

	static Stream<Object> withAddresses() {
		return Stream.of(new Upload("a", new byte[1]), new Box(new Object()), new Box(List.of(new Box(new int[1]))),
				new AtomicReference<>(new Object()), Map.entry("a", new byte[1]),
				new Box(Optional.of(Map.of("a", new Object()))), new Bean(new byte[1]));
	}

	@ParameterizedTest
	@MethodSource("withAddresses")
	void addressIsRefusedWhereverItIs(Object value) {
		for (String key : List.of("#value", "{#value, 'b'}", "'a:' + #value.toString()")) {
			assertThatExceptionOfType(IllegalLockKeyException.class).isThrownBy(() -> keys(key, value))
				.withMessageContaining("Use an id, or a digest of the data");
		}
	}

	static Stream<Object> stable() {
		return Stream.of(new Box("ann@cafe.example"), new Box(List.of(2, 1)), new Box(DayOfWeek.MONDAY), new Box(null),
				"[B@1b6d3586", new Box(Instant.EPOCH), new Named("a@b", new byte[1]), new AtomicReference<>("a"),
				Map.entry("a", 1), new Bean("x@1"));
	}

	@ParameterizedTest
	@MethodSource("stable")
	void stableTextStays(Object value) {
		assertThat(keys("#value", value)).containsExactly(value.toString());
	}

	@Test
	@SuppressWarnings("JavaUtilDate")
	void datesMeetInEveryZoneAndKeepTheirLegacyKey() {
		TimeZone before = TimeZone.getDefault();
		try {
			new Random(1).longs(200, 0, 4_000_000_000_000L).forEach((millis) -> {
				Supplier<Box> value = () -> new Box(List.of(new Date(millis), new Timestamp(millis)));
				TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
				String common = value.get().toString();
				assertThat(keys("#value", value.get())).containsExactly(common);
				TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
				assertThat(keys("#value", value.get())).containsExactlyInAnyOrder(common, value.get().toString());
			});
		}
		finally {
			TimeZone.setDefault(before);
		}
	}

	@Test
	void calendarsMeetAtTheirInstant() {
		assertThat(keys("#value", new Calendar.Builder().setInstant(0).build())).contains("1970-01-01T00:00:00Z");
	}

	@Test
	void equalSetsMeetInAnyOrder() {
		assertThat(keys("#value", new Box(new LinkedHashSet<>(List.of("b", "a")))))
			.containsExactly("Box[content=[a, b]]", "Box[content=[b, a]]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "#upload", "#uploads", "#named.upload()" })
	void typeThatTellsIsRefusedAtTheStart(String key) {
		assertThatIllegalArgumentException().isThrownBy(() -> parse(key)).withMessageContaining("it contains a byte[]");
		assertThatNoException().isThrownBy(() -> parse("#named"));
	}

	private static KeyExpression parse(String key) {
		Method method = Uploads.class.getDeclaredMethods()[0];
		return KeyExpression.parse(key, Uploads.class, method, method);
	}

	private static List<String> keys(String key, Object value) {
		return parse(key).keys("uploads", KeyExpressionTests.call(new Object[] { value }), true).lock().keys();
	}

	interface Uploads {

		void store(Object value, Upload upload, List<Upload> uploads, Named named);

	}

	record Box(Object content) {
	}

	@SuppressWarnings("ArrayRecordComponent")
	record Upload(String name, byte[] data) {
	}

	@SuppressWarnings("ArrayRecordComponent")
	record Named(String name, byte[] data) {

		public Upload upload() {
			return new Upload(this.name, this.data);
		}

		@Override
		public String toString() {
			return this.name;
		}

	}

	static class Bean {

		private final Object content;

		Bean(Object content) {
			this.content = content;
		}

		@Override
		public String toString() {
			return "Bean(content=" + this.content + ")";
		}

	}

}
