package io.quorumlock.spring.autoconfigure;

import java.lang.module.ModuleDescriptor;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The rehearsal of a release runs applications on the module path. */
class ModuleAccessTests {

	private static final Set<String> LIBRARY = Set.of("lock.spring.boot.autoconfigure");

	@Test
	void onlyModulesThatNameTheLibraryNeedToRequireIt() {
		assertThat(ModuleAccess
			.grantingModules(Stream.of(ModuleDescriptor.newModule("opening").opens("keys", LIBRARY).build(),
					ModuleDescriptor.newModule("exporting").exports("keys", LIBRARY).build(),
					ModuleDescriptor.newModule("generous").opens("keys").exports("keys").build(),
					ModuleDescriptor.newModule("other").opens("keys", Set.of("spring.core")).build(),
					ModuleDescriptor.newAutomaticModule("automatic").build())))
			.containsExactly("exporting", "opening");
	}

}
