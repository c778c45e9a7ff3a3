package io.quorumlock.spring.boot;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Runs a parameterized test as if a library had renamed some of its fields, methods or
 * classes. The first argument of the test is a prefix of class names, and the second
 * lists the names to change in those classes, separated by {@code +}. The last letter of
 * each name becomes {@code X}.
 * <p>
 * The prefix is usually the package of the library. If the library is too large to load
 * again, it is a class of this project, which then misses the member in the same way. The
 * test and the Spring module are always loaded again, so their static state is new.
 */
public final class RenamingExtension implements InvocationInterceptor {

	@Override
	public void interceptTestTemplateMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call,
			ExtensionContext context) throws Throwable {
		invocation.skip();
		List<Object> arguments = call.getArguments();
		ClassLoader original = Thread.currentThread().getContextClassLoader();
		ClassLoader renaming = new Loader((String) arguments.get(0), List.of(((String) arguments.get(1)).split("\\+")));
		Thread.currentThread().setContextClassLoader(renaming);
		try {
			Class<?> test = renaming.loadClass(call.getTargetClass().getName());
			Method method = test.getDeclaredMethod(call.getExecutable().getName(),
					call.getExecutable().getParameterTypes());
			ReflectionSupport.invokeMethod(method, ReflectionSupport.newInstance(test), arguments.toArray());
		}
		finally {
			Thread.currentThread().setContextClassLoader(original);
		}
	}

	private static final class Loader extends ClassLoader {

		private final String prefix;

		private final List<String> names;

		Loader(String prefix, List<String> names) {
			super(RenamingExtension.class.getClassLoader());
			this.prefix = prefix;
			this.names = names;
		}

		@Override
		protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
			if (Stream.of(this.prefix, "io.quorumlock.spring.", "io.quorumlock.verification.")
				.noneMatch(name::startsWith)) {
				return super.loadClass(name, resolve);
			}
			Class<?> loaded = findLoadedClass(name);
			return (loaded != null) ? loaded : findClass(name);
		}

		@Override
		protected Class<?> findClass(String name) throws ClassNotFoundException {
			List<String> renamed = name.startsWith(this.prefix) ? this.names : List.of();
			String file = name;
			for (String each : renamed) {
				file = file.replace(changed(each), each);
			}
			try (InputStream source = getResourceAsStream(file.replace('.', '/') + ".class")) {
				if (source == null || renamed.stream().anyMatch(name::contains)) {
					throw new ClassNotFoundException(name);
				}
				// A name of the same length leaves the class file intact
				String content = new String(source.readAllBytes(), StandardCharsets.ISO_8859_1);
				for (String each : renamed) {
					content = content.replace(each, changed(each));
				}
				return defineClass(name, content.getBytes(StandardCharsets.ISO_8859_1), 0, content.length());
			}
			catch (IOException ex) {
				throw new ClassNotFoundException(name, ex);
			}
		}

		private static String changed(String name) {
			return name.substring(0, name.length() - 1) + "X";
		}

	}

}
