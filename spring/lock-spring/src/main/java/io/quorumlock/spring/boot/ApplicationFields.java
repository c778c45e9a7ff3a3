package io.quorumlock.spring.boot;

import java.lang.reflect.Field;
import java.util.function.Predicate;

/**
 * Makes the fields of the application's objects accessible. On the module path, an
 * application may have exported their package to another of the library's modules, which
 * then has to do so. Thread-safe.
 */
public final class ApplicationFields {

	private static volatile Predicate<Field> otherModule = (field) -> false;

	private ApplicationFields() {
	}

	/** Sets who tries to make a field accessible if this module may not. */
	public static void fallBackOn(Predicate<Field> trySetAccessible) {
		otherModule = trySetAccessible;
	}

	/** Makes a field accessible, and returns whether that was allowed. */
	public static boolean trySetAccessible(Field field) {
		return field.trySetAccessible() || otherModule.test(field);
	}

}
