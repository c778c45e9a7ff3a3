package io.quorumlock.spring.module;

import java.lang.module.Configuration;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link GrantedAccess}, in a layer of modules that the test defines. */
class GrantedAccessTests {

	@Test
	void onlyWhatIsOpenedToThisModuleIsOpenedToItsParts() throws Exception {
		ModuleLayer layer = layerOf(
				ModuleDescriptor.newModule(GrantedAccess.MODULE)
					.requires("lock.spring")
					.exports(GrantedAccess.class.getPackageName())
					.build(),
				ModuleDescriptor.newModule("lock.spring").build(), ModuleDescriptor.newModule("stranger").build(),
				ModuleDescriptor.newModule("shop")
					.opens("shop.keys", Set.of(GrantedAccess.MODULE))
					.opens("shop.secrets", Set.of("stranger"))
					.build());
		Module shop = layer.findModule("shop").orElseThrow();
		Module part = layer.findModule("lock.spring").orElseThrow();
		assertThat(shop.isOpen("shop.keys", part)).isFalse();
		layer.findLoader(GrantedAccess.MODULE)
			.loadClass(GrantedAccess.class.getName())
			.getMethod("passOnOpenedPackages")
			.invoke(null);
		assertThat(shop.isOpen("shop.keys", part)).isTrue();
		assertThat(shop.isOpen("shop.secrets", part)).isFalse();
		assertThat(shop.isOpen("shop.keys", layer.findModule("stranger").orElseThrow())).isFalse();
	}

	@Test
	void publicFieldsOfAPackageThatIsExportedToThisModuleBecomeAccessible() throws Exception {
		ModuleLayer layer = layerOf(
				ModuleDescriptor.newModule(GrantedAccess.MODULE).exports(GrantedAccess.class.getPackageName()).build(),
				ModuleDescriptor.newModule("shop").exports("com.example.keys", Set.of(GrantedAccess.MODULE)).build());
		Class<?> key = layer.findLoader("shop").loadClass("com.example.keys.OrderKey");
		Method trySetAccessible = layer.findLoader(GrantedAccess.MODULE)
			.loadClass(GrantedAccess.class.getName())
			.getMethod("trySetAccessible", Field.class);
		Field shown = key.getField("shown");
		assertThat(shown.trySetAccessible()).isFalse();
		assertThat(trySetAccessible.invoke(null, shown)).isEqualTo(true);
		assertThat(shown.trySetAccessible()).isTrue();
		assertThat(trySetAccessible.invoke(null, key.getDeclaredField("hidden"))).isEqualTo(false);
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
					return Stream.of("classes", "test-classes")
						.map((directory) -> Path.of("target", directory, name))
						.filter(Files::exists)
						.map(Path::toUri)
						.findFirst();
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
