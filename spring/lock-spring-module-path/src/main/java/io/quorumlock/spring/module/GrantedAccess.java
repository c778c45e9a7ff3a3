package io.quorumlock.spring.module;

import java.lang.module.ModuleDescriptor.Requires;
import java.lang.reflect.Field;
import java.util.List;

/**
 * Lets the modules that have the library's code use what an application has opened or
 * exported to {@code lock.spring.boot.autoconfigure}, for example so that the fields of
 * its keys can be read. Java lets only a class of that module do so.
 */
public final class GrantedAccess {

	/** The name of the module of this class, if it is on the module path. */
	public static final String MODULE = "lock.spring.boot.autoconfigure";

	private GrantedAccess() {
	}

	/** Passes the opened packages on. This has no effect on the class path. */
	public static void passOnOpenedPackages() {
		Module own = GrantedAccess.class.getModule();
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

	/**
	 * Makes a field accessible with the rights of this module. Unlike an opened package,
	 * an exported one cannot be passed on.
	 */
	public static boolean trySetAccessible(Field field) {
		return field.trySetAccessible();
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
