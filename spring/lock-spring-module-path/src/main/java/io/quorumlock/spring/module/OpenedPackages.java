package io.quorumlock.spring.module;

import java.lang.module.ModuleDescriptor.Requires;
import java.util.List;

/**
 * Opens to the modules that have the library's code what an application has opened to
 * {@code lock.spring.boot.autoconfigure}, for example so that the fields of its keys can
 * be read. Java lets only a class of that module do so.
 */
public final class OpenedPackages {

	/** The name of the module of this class, if it is on the module path. */
	public static final String MODULE = "lock.spring.boot.autoconfigure";

	private OpenedPackages() {
	}

	/** Passes the opened packages on. This has no effect on the class path. */
	public static void passOn() {
		Module own = OpenedPackages.class.getModule();
		if (own.isNamed()) {
			List<Module> parts = own.getDescriptor()
				.requires()
				.stream()
				.map(Requires::name)
				.filter((name) -> name.startsWith("lock."))
				.flatMap((name) -> own.getLayer().findModule(name).stream())
				.toList();
			passOn(own, own.getLayer(), parts);
		}
	}

	private static void passOn(Module own, ModuleLayer layer, List<Module> parts) {
		for (Module other : layer.modules()) {
			other.getPackages()
				.stream()
				.filter((name) -> !other.isOpen(name) && other.isOpen(name, own))
				.forEach((name) -> parts.forEach((part) -> other.addOpens(name, part)));
		}
		layer.parents().forEach((parent) -> passOn(own, parent, parts));
	}

}
