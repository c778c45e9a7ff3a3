package io.quorumlock.spring.lock.key;

import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;

/**
 * Turns a {@code byte[]} or {@code char[]} into a single key.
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

}
