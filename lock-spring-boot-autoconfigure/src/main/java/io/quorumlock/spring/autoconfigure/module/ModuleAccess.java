package io.quorumlock.spring.autoconfigure.module;

import java.lang.module.ModuleDescriptor.Requires;
import java.util.List;

import org.springframework.boot.autoconfigure.AutoConfigurationImportEvent;
import org.springframework.boot.autoconfigure.AutoConfigurationImportListener;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Gives this module the access that an automatic module has, if it is on the module path.
 * <p>
 * This module has a descriptor, so that an application which requires it also gets the
 * modules in which the annotations are. A module with a descriptor reads only what it
 * requires. But the auto-configuration works with whichever libraries the application
 * has, and Maven leaves most of them on the class path.
 * <p>
 * The access has to be there before the first condition is evaluated. So this class is
 * called when an application starts, when the auto-configurations are imported, and by
 * the condition of {@code LockAutoConfiguration}, which a test may load by itself.
 */
public final class ModuleAccess
		implements ApplicationContextInitializer<ConfigurableApplicationContext>, AutoConfigurationImportListener {

	static {
		Module own = ModuleAccess.class.getModule();
		if (own.isNamed()) {
			own.addReads(own.getClassLoader().getUnnamedModule());
			extend(own, own.getLayer());
		}
	}

	/** Makes sure that this class is initialized, which is all that it takes. */
	public static void ensure() {
	}

	private static void extend(Module own, ModuleLayer layer) {
		List<Module> parts = own.getDescriptor()
			.requires()
			.stream()
			.map(Requires::name)
			.filter((name) -> name.startsWith("lock.spring"))
			.flatMap((name) -> own.getLayer().findModule(name).stream())
			.toList();
		for (Module other : layer.modules()) {
			own.addReads(other);
			// An application may have opened a package to this module alone, for example
			// so that the fields of its keys can be read
			other.getPackages()
				.stream()
				.filter((name) -> !other.isOpen(name) && other.isOpen(name, own))
				.forEach((name) -> parts.forEach((part) -> other.addOpens(name, part)));
		}
		layer.parents().forEach((parent) -> extend(own, parent));
	}

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		ensure();
	}

	@Override
	public void onAutoConfigurationImportEvent(AutoConfigurationImportEvent event) {
		ensure();
	}

}
