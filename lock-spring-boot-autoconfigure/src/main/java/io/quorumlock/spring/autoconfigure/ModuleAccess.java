package io.quorumlock.spring.autoconfigure;

import java.lang.module.ModuleDescriptor;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.boot.ApplicationFields;
import io.quorumlock.spring.module.GrantedAccess;
import org.slf4j.Logger;

/**
 * On the module path, gives the library's code the access that the application has
 * granted to the module {@code lock.spring.boot.autoconfigure}. Without that access, a
 * key whose fields cannot be read might name another lock on each instance.
 */
final class ModuleAccess {

	private static final Logger logger = Loggers.get(ModuleAccess.class);

	private ModuleAccess() {
	}

	/** Has no effect on the class path. */
	static void install() {
		ModuleLayer layer = ModuleAccess.class.getModule().getLayer();
		if (layer == null) {
			return;
		}
		// The class is only there if its module is required. The name is a constant
		if (layer.findModule(GrantedAccess.MODULE).isPresent()) {
			GrantedAccess.passOnOpenedPackages();
			ApplicationFields.fallBackOn(GrantedAccess::trySetAccessible);
			return;
		}
		for (String module : grantingModules(layer.modules().stream().map(Module::getDescriptor))) {
			logger.warn("The module {} opens or exports a package to {}, which has no effect, because no module "
					+ "requires it. The library cannot read the fields of keys in that package, so equal keys with "
					+ "a date or a set may name different locks. Add 'requires {};' to the module", module,
					GrantedAccess.MODULE, GrantedAccess.MODULE);
		}
	}

	/** Returns the names of the modules that grant something to the library by name. */
	static List<String> grantingModules(Stream<ModuleDescriptor> modules) {
		return modules
			.filter((module) -> Stream
				.concat(module.opens().stream().map(ModuleDescriptor.Opens::targets),
						module.exports().stream().map(ModuleDescriptor.Exports::targets))
				.anyMatch((targets) -> targets.contains(GrantedAccess.MODULE)))
			.map(ModuleDescriptor::name)
			.sorted()
			.toList();
	}

}
