package io.quorumlock.spring.datasource;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.quorumlock.spring.boot.ForeignField;
import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Reflective access to an object of a library that need not be on the class path. Using a
 * member that this version of the library lacks causes an {@link IllegalStateException}.
 */
final class ReflectiveObject {

	private final Object target;

	ReflectiveObject(Object target) {
		this.target = target;
	}

	/** Creates an object of another class of the same library. */
	ReflectiveObject create(String className, @Nullable Object... arguments) throws SQLException {
		try {
			for (Constructor<?> constructor : Class.forName(className, true, this.target.getClass().getClassLoader())
				.getConstructors()) {
				if (accepts(constructor.getParameterTypes(), arguments)) {
					return new ReflectiveObject(constructor.newInstance(arguments));
				}
			}
			throw new NoSuchMethodException(className);
		}
		catch (ReflectiveOperationException ex) {
			throw failure(ex);
		}
	}

	Object target() {
		return this.target;
	}

	boolean is(String className) {
		return Stream.<Class<?>>iterate(this.target.getClass(), Objects::nonNull, Class::getSuperclass)
			.flatMap((type) -> Stream.concat(Stream.of(type), Stream.of(type.getInterfaces())))
			.anyMatch((type) -> type.getName().equals(className));
	}

	boolean has(String getter) {
		return ReflectionUtils.findMethod(this.target.getClass(), getter) != null;
	}

	@Nullable Object call(String name, @Nullable Object... arguments) throws SQLException {
		try {
			for (Class<?> type = this.target.getClass(); type != null; type = type.getSuperclass()) {
				for (Method method : type.getDeclaredMethods()) {
					if (method.getName().equals(name) && accepts(method.getParameterTypes(), arguments)) {
						ReflectionUtils.makeAccessible(method);
						return method.invoke(this.target, arguments);
					}
				}
			}
			throw new NoSuchMethodException(this.target.getClass().getName() + " lacks the method " + name);
		}
		catch (LinkageError ex) {
			throw new IllegalStateException(ex);
		}
		catch (ReflectiveOperationException ex) {
			throw failure(ex);
		}
	}

	/** Calls a method that returns an object. */
	ReflectiveObject get(String name, @Nullable Object... arguments) throws SQLException {
		return required(call(name, arguments), name);
	}

	@Nullable String text(String getter) throws SQLException {
		return (String) call(getter);
	}

	/** Looks up a public getter once, so that it is cheap to call often. */
	BooleanSupplier flag(String getter) {
		Method method = ClassUtils.getMethod(this.target.getClass(), getter);
		ReflectionUtils.makeAccessible(method);
		return () -> Boolean.TRUE.equals(ReflectionUtils.invokeMethod(method, this.target));
	}

	ReflectiveObject field(ForeignField field) {
		return required(field.read(this.target), field.fieldName());
	}

	<T> T as(Class<T> type) {
		return type.cast(this.target);
	}

	/** Warns of a loss if a call has failed because its method is missing. */
	static void warnIfMissing(Exception failure, String loss) {
		if (failure.getCause() instanceof NoSuchMethodException missing) {
			IncompatibleLibraryWarning.warn(loss, String.valueOf(missing.getMessage()));
		}
	}

	private ReflectiveObject required(@Nullable Object value, String name) {
		if (value == null) {
			throw new IllegalStateException(this.target.getClass().getName() + " has no " + name);
		}
		return new ReflectiveObject(value);
	}

	private static boolean accepts(Class<?>[] types, @Nullable Object[] arguments) {
		boolean accepts = types.length == arguments.length;
		for (int i = 0; accepts && i < types.length; i++) {
			accepts = ClassUtils.isAssignableValue(types[i], arguments[i]);
		}
		return accepts;
	}

	private static SQLException failure(ReflectiveOperationException failure) {
		if (failure.getCause() instanceof SQLException cause) {
			return cause;
		}
		throw (failure.getCause() instanceof RuntimeException cause) ? cause : new IllegalStateException(failure);
	}

}
