package io.quorumlock.spring.lock.key;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a {@code byte[]} or {@code char[]}. Such an array is one key.
 * <p>
 * Versions up to 0.3 lock each element as a key of its own, and need all of these former
 * keys at once. So a call that also holds any one of them excludes those versions for the
 * same array, whenever they start, and without knowing of them.
 */
final class ArrayKeys {

	private ArrayKeys() {
	}

	/** Returns the key of an array, or {@code null} for a value of another type. */
	static @Nullable String keyOf(@Nullable Object value) {
		if (value instanceof byte[] bytes) {
			return LockName.keyOf(bytes);
		}
		return (value instanceof char[] chars) ? LockName.keyOf(chars) : null;
	}

	/**
	 * Returns the former keys from which a call may choose, in the order in which it
	 * tries them. There are none if earlier versions refuse the array, as they never hold
	 * it then.
	 * @param key the key of the array
	 */
	static List<String> formerKeys(Object array, String key) {
		Set<Object> elements = new HashSet<>();
		for (int i = 0; i < Array.getLength(array); i++) {
			Object element = Array.get(array, i);
			if (elements.add(element) && (elements.size() > LockName.MAX_KEYS || wasRefused(element))) {
				return List.of();
			}
		}
		List<String> all = elements.stream().map(Object::toString).sorted().toList();
		// A checkpoint is saved under the first key of a lease, which must not depend on
		// the choice
		List<String> choice = new ArrayList<>(all.stream().filter((former) -> former.compareTo(key) > 0).toList());
		if (choice.isEmpty()) {
			return all.subList(0, 1);
		}
		// Different arrays begin with different keys, so that the first try mostly
		// succeeds
		Collections.rotate(choice, key.hashCode());
		return choice;
	}

	private static boolean wasRefused(Object element) {
		return element instanceof Character each && (Character.isWhitespace(each) || Character.isSurrogate(each));
	}

}
