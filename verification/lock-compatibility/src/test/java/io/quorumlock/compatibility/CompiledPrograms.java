package io.quorumlock.compatibility;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Enumeration;

/**
 * Loads the class files that a compiler made from the programs in {@code com.example}
 * together with the jars of version 0.1. They are never compiled again: an attribute or a
 * method that this version lacks shows only in them.
 */
final class CompiledPrograms extends URLClassLoader {

	CompiledPrograms() {
		super(new URL[] { CompiledPrograms.class.getResource("/programs-0.1.jar") },
				CompiledPrograms.class.getClassLoader());
	}

	@Override
	protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
		synchronized (getClassLoadingLock(name)) {
			if (!name.startsWith("com.example.")) {
				return super.loadClass(name, resolve);
			}
			Class<?> loaded = findLoadedClass(name);
			return (loaded != null) ? loaded : findClass(name);
		}
	}

	@Override
	public URL getResource(String name) {
		return name.startsWith("com/example/") ? findResource(name) : super.getResource(name);
	}

	@Override
	public Enumeration<URL> getResources(String name) throws IOException {
		return name.startsWith("com/example/") ? findResources(name) : super.getResources(name);
	}

}
