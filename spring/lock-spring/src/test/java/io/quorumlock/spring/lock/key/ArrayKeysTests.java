package io.quorumlock.spring.lock.key;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

import io.quorumlock.LockName;
import io.quorumlock.annotation.IllegalLockKeyException;
import io.quorumlock.testkit.Cases;
import org.junit.jupiter.api.Test;

import org.springframework.util.ObjectUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for keys that are a {@code byte[]} or {@code char[]}.
 */
class ArrayKeysTests {

	private static final byte[] BYTES = "abc".getBytes(StandardCharsets.US_ASCII);

	private static final char[] CHARS = "abc".toCharArray();

	/** Few values, so that arrays are alike, and those that encodings tend to lose. */
	private static final int[] ELEMENTS = { 0, 1, ' ', '!', '(', '?', 'a', 0x80, 0xff, 0x100, 0x6100, 0xd800, 0xdc00,
			0xfffd };

	private static final KeyExpression VALUE = parse("#value");

	@Test
	void textOfTheKeyNeverChanges() {
		assertThat(keys(BYTES).lock().keys())
			.containsExactly("(bytes)ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
		assertThat(keys(CHARS).lock().keys())
			.containsExactly("(chars)e265e98c934ff1ff7d55359eed484c4581b3c372bac922350c645fb5fd937280");
	}

	@Test
	void keysAreEqualOnlyForEqualArrays() {
		Map<LockName, String> arrays = new HashMap<>();
		Map<String, LockName> locks = new HashMap<>();
		arrays().forEach((array) -> {
			String content = array.getClass().getSimpleName() + Arrays.toString(ObjectUtils.toObjectArray(array));
			LockName lock = keys(array).lock();
			assertThat(lock.keys()).hasSize(1);
			assertThat(arrays.computeIfAbsent(lock, (absent) -> content)).isEqualTo(content);
			assertThat(locks.computeIfAbsent(content, (absent) -> lock)).isEqualTo(lock);
		});
	}

	@Test
	void everyLegacyKeyIsOneThatEarlierVersionsLock() {
		arrays().forEach((array) -> {
			List<String> legacy = keys(array).legacyKeys();
			earlierLock(array).ifPresentOrElse((lock) -> assertThat(legacy).isNotEmpty().isSubsetOf(lock.keys()),
					() -> assertThat(legacy).isEmpty());
		});
	}

	@Test
	void keyThatHoldsTheCheckpointsDoesNotDependOnTheChoice() {
		arrays().map(ArrayKeysTests::keys).forEach((keys) -> {
			Stream<String> first = keys.legacyKeys()
				.stream()
				.map((legacy) -> LockName.of("files", List.of(legacy, keys.lock().keys().get(0))).keys().get(0));
			assertThat(first.distinct()).hasSizeLessThan(2);
		});
	}

	@Test
	void legacyKeysEndWhereEarlierVersionsRefusedTheArray() {
		byte[] different = new byte[LockName.MAX_KEYS + 1];
		for (int i = 0; i < different.length; i++) {
			different[i] = (byte) i;
		}
		assertThat(keys(different).legacyKeys()).isEmpty();
		assertThat(keys(Arrays.copyOf(different, LockName.MAX_KEYS)).legacyKeys()).hasSize(LockName.MAX_KEYS);
		assertThat(keys(new byte[100_000]).legacyKeys()).containsExactly("0");
	}

	@Test
	void arraysAreSingleKeysWithinOtherValues() {
		List<String> both = List.of(LockName.keyOf(BYTES), LockName.keyOf(CHARS));
		assertThat(keys(Optional.of(BYTES))).isEqualTo(keys(BYTES));
		assertThat(keys(List.of(BYTES, CHARS, BYTES.clone())))
			.isEqualTo(new CallKeys(LockName.of("files", both), List.of()));
		assertThat(keys(new byte[][] { BYTES }).lock()).isEqualTo(keys(BYTES).lock());
		assertThat(Stream.of(BYTES, CHARS).map(KeyFormatter::ofItem)).isEqualTo(both);
	}

	@Test
	void otherArraysAreStillSeveralKeys() {
		assertThat(List.of(new int[] { 1, 2 }, new Byte[] { 1, 2 }, new Character[] { '1', '2' }))
			.allSatisfy((array) -> assertThat(keys(array).lock().keys()).containsExactly("1", "2"));
	}

	@Test
	void emptyArrayIsRefused() {
		for (Object empty : List.of(new byte[0], new char[0], List.of(new byte[0]))) {
			assertThatExceptionOfType(IllegalLockKeyException.class).isThrownBy(() -> keys(empty))
				.withMessageContaining("An empty array cannot be a key");
		}
		assertThatIllegalArgumentException().isThrownBy(() -> KeyFormatter.ofItem(new byte[0]));
	}

	@Test
	void remedyForALongKeyWorks() {
		Object[] arguments = { "x".repeat(5000) };
		assertThatExceptionOfType(IllegalLockKeyException.class).isThrownBy(() -> keys(arguments[0]))
			.withMessageContaining("A key that is a byte[] is hashed for you");
		assertThat(
				parse("#value.getBytes('UTF-8')").keys("files", KeyExpressionTests.call(arguments), true).lock().keys())
			.hasSize(1);
	}

	private static Stream<Object> arrays() {
		Random random = new Random(Cases.seed());
		return Stream.generate(() -> {
			boolean isShort = random.nextInt(10) > 0;
			int length = 1 + random.nextInt(isShort ? 4 : 200);
			Object array = random.nextBoolean() ? new byte[length] : new char[length];
			for (int i = 0; i < length; i++) {
				int element = isShort ? ELEMENTS[random.nextInt(ELEMENTS.length)] : 0x100 + random.nextInt(256);
				Array.set(array, i, (array instanceof byte[]) ? Byte.valueOf((byte) element) : (Object) (char) element);
			}
			return array;
		}).limit(Cases.count(3000, 30_000));
	}

	/** What versions 0.1 to 0.3 lock, unless they refuse the array. */
	private static Optional<LockName> earlierLock(Object array) {
		List<String> texts = new ArrayList<>();
		for (Object element : ObjectUtils.toObjectArray(array)) {
			texts.add(element.toString());
		}
		try {
			return Optional.of(LockName.of("files", texts));
		}
		catch (IllegalArgumentException ex) {
			return Optional.empty();
		}
	}

	private static CallKeys keys(Object value) {
		return VALUE.keys("files", KeyExpressionTests.call(new Object[] { value }), true);
	}

	private static KeyExpression parse(String key) {
		Method method = Files.class.getDeclaredMethods()[0];
		return KeyExpression.parse(key, Files.class, method, method);
	}

	interface Files {

		void store(Object value);

	}

}
