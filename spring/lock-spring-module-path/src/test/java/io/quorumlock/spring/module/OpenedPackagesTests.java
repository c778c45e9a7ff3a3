package io.quorumlock.spring.module;

import java.lang.module.Configuration;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link OpenedPackages}, in a layer of modules that the test defines. */
class OpenedPackagesTests {

	@Test
	void onlyWhatIsOpenedToThisModuleIsOpenedToItsParts() throws Exception {
		ModuleLayer layer = layerOf(
				ModuleDescriptor.newModule(OpenedPackages.MODULE)
					.requires("lock.spring")
					.exports(OpenedPackages.class.getPackageName())
					.build(),
				ModuleDescriptor.newModule("lock.spring").build(), ModuleDescriptor.newModule("stranger").build(),
				ModuleDescriptor.newModule("shop")
					.opens("shop.keys", Set.of(OpenedPackages.MODULE))
					.opens("shop.secrets", Set.of("stranger"))
					.build());
		Module shop = layer.findModule("shop").orElseThrow();
		Module part = layer.findModule("lock.spring").orElseThrow();
		assertThat(shop.isOpen("shop.keys", part)).isFalse();
		layer.findLoader(OpenedPackages.MODULE)
			.loadClass(OpenedPackages.class.getName())
			.getMethod("passOn")
			.invoke(null);
		assertThat(shop.isOpen("shop.keys", part)).isTrue();
		assertThat(shop.isOpen("shop.secrets", part)).isFalse();
		assertThat(shop.isOpen("shop.keys", layer.findModule("stranger").orElseThrow())).isFalse();
	}

	private static ModuleLayer layerOf(ModuleDescriptor... descriptors) {
		Set<ModuleReference> modules = Stream.of(descriptors).map(CompiledClasses::new).collect(Collectors.toSet());
		ModuleFinder finder = new ModuleFinder() {

			@Override
			public Optional<ModuleReference> find(String name) {
				return modules.stream().filter((module) -> module.descriptor().name().equals(name)).findAny();
			}

			@Override
			public Set<ModuleReference> findAll() {
				return modules;
			}

		};
		Configuration resolved = ModuleLayer.boot()
			.configuration()
			.resolve(finder, ModuleFinder.of(), Stream.of(descriptors).map(ModuleDescriptor::name).toList());
		return ModuleLayer.boot().defineModulesWithOneLoader(resolved, ClassLoader.getPlatformClassLoader());
	}

	/** A module whose classes are those that the build has compiled. */
	private static final class CompiledClasses extends ModuleReference {

		CompiledClasses(ModuleDescriptor descriptor) {
			super(descriptor, null);
		}

		@Override
		public ModuleReader open() {
			return new ModuleReader() {

				@Override
				public Optional<URI> find(String name) {
					return Optional.of(Path.of("target/classes", name).toUri());
				}

				@Override
				public Stream<String> list() {
					return Stream.empty();
				}

				@Override
				public void close() {
				}

			};
		}

	}

}
