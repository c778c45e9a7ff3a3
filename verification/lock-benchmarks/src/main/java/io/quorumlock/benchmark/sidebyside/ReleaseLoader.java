package io.quorumlock.benchmark.sidebyside;

import java.io.File;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;

import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.library.LockClient;
import org.jspecify.annotations.Nullable;

/**
 * Runs the clients of the benchmarks on a released version of this library. JMH sets the
 * class path of its JVMs by itself, so the release cannot simply come first on it. A
 * class that the release lacks is never taken from the present version.
 */
final class ReleaseLoader extends URLClassLoader {

	ReleaseLoader(String jar) {
		super(new URL[] { url(jar), Library.class.getProtectionDomain().getCodeSource().getLocation() },
				Library.class.getClassLoader());
	}

	private static URL url(String file) {
		try {
			return new File(file).toURI().toURL();
		}
		catch (MalformedURLException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Does what {@link Library#connect} does, but with the classes of the release. */
	LockClient connect(Library library, List<String> uris) {
		try {
			Class<?> type = loadClass(Library.class.getName());
			return (LockClient) type.getMethod("connect", List.class)
				.invoke(type.getField(library.name()).get(null), uris);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("The released version could not connect", ex);
		}
	}

	@Override
	protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
		if (!name.startsWith("io.quorumlock.") || name.equals(LockClient.class.getName())) {
			return super.loadClass(name, resolve);
		}
		Class<?> loaded = findLoadedClass(name);
		return (loaded != null) ? loaded : findClass(name);
	}

	@Override
	public @Nullable URL getResource(String name) {
		return name.startsWith("io/quorumlock/") ? findResource(name) : super.getResource(name);
	}

}
