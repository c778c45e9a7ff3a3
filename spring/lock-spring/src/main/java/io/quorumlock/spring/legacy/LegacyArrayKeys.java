package io.quorumlock.spring.legacy;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.quorumlock.LockName;

/**
 * Finds the legacy keys of a {@code byte[]} or {@code char[]}, which is a single key
 * today.
 * <p>
 * Versions up to 0.3 lock each element of the array as a key of its own. These are the
 * <em>legacy keys</em>, and an old instance needs all of them at once. A call that holds
 * any one legacy key in addition to its own key therefore excludes old instances for the
 * same array. This works whenever an old instance starts, and without knowing whether one
 * exists.
 */
public final class LegacyArrayKeys {

	private LegacyArrayKeys() {
	}

	/**
	 * Returns the legacy keys from which a call may choose, in the order in which it
	 * tries them. The list is empty if versions up to 0.3 refuse the array, because they
	 * can never hold its lock.
	 * @param key the key of the whole array
	 */
	public static List<String> of(Object array, String key) {
		Set<Object> elements = new HashSet<>();
		for (int i = 0; i < Array.getLength(array); i++) {
			Object element = Array.get(array, i);
			if (elements.add(element) && (elements.size() > LockName.MAX_KEYS || wasRefused(element))) {
				return List.of();
			}
		}
		List<String> all = elements.stream().map(Object::toString).sorted().toList();
		// A checkpoint is saved under the first key of a lease, in sorted order. Prefer
		// legacy keys that sort after the array's key, so that the first key does not
		// depend on the choice
		List<String> choice = new ArrayList<>(all.stream().filter((legacy) -> legacy.compareTo(key) > 0).toList());
		if (choice.isEmpty()) {
			return all.subList(0, 1);
		}
		// Different arrays start with different legacy keys, so that the first attempt
		// usually succeeds
		Collections.rotate(choice, key.hashCode());
		return choice;
	}

	private static boolean wasRefused(Object element) {
		return element instanceof Character each && (Character.isWhitespace(each) || Character.isSurrogate(each));
	}

}
