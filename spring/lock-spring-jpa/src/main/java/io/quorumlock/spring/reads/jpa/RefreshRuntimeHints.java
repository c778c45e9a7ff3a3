package io.quorumlock.spring.reads.jpa;

import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.util.ClassUtils;

/**
 * Registers what the refresh needs in a native image. The {@link HistoryListeners} are
 * proxies, and Hibernate keeps them in arrays, which it creates by reflection.
 */
public final class RefreshRuntimeHints implements RuntimeHintsRegistrar {

	/** The methods that {@link HibernateVersions} calls. */
	private static final Set<String> ASKED_BY_NAME = Set.of("isDynamicUpdate", "isDynamicInsert", "getEntityMetamodel",
			"getEntityCallbacks", "getCallbackRegistry", "hasRegisteredCallbacks");

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		Stream
			.of("Load", "InitializeCollection", "Refresh", "PostLoad", "Merge", "AutoFlush", "FlushEntity",
					"PreCollectionRecreate", "PreCollectionUpdate", "PreCollectionRemove", "Clear")
			.map((event) -> "org.hibernate.event.spi." + event + "EventListener")
			.filter((name) -> ClassUtils.isPresent(name, classLoader))
			.map((name) -> ClassUtils.resolveClassName(name, classLoader))
			.forEach((type) -> {
				hints.reflection().registerType(type.arrayType());
				hints.proxies()
					.registerJdkProxy(type, GuardedListener.First.class)
					.registerJdkProxy(type, GuardedListener.Last.class);
			});
		Stream
			.of("persister.entity.AbstractEntityPersister", "persister.entity.EntityPersister",
					"tuple.entity.EntityMetamodel", "event.spi.EventEngine", "jpa.event.spi.CallbackRegistry",
					"jpa.event.internal.CallbackRegistryImpl", "event.jpa.spi.EntityCallbacks",
					"event.jpa.internal.EntityCallbacksImpl")
			.map((type) -> "org.hibernate." + type)
			.filter((name) -> ClassUtils.isPresent(name, classLoader))
			.flatMap((name) -> Stream.of(ClassUtils.resolveClassName(name, classLoader).getDeclaredMethods()))
			.filter((method) -> ASKED_BY_NAME.contains(method.getName()))
			.forEach((method) -> hints.reflection().registerMethod(method, ExecutableMode.INVOKE));
	}

}
