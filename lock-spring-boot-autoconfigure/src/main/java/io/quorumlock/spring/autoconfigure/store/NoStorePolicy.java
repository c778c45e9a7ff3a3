package io.quorumlock.spring.autoconfigure.store;

import java.util.List;
import java.util.stream.Collectors;

import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.lock.advice.LockMode;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;

/**
 * Says what happens to an application that has no store on which locks work, and what it
 * can do.
 */
public final class NoStorePolicy {

	/** The resource that only the light starter has. */
	public static final String LIGHT_STARTER = "META-INF/quorum-lock-light-starter.txt";

	private NoStorePolicy() {
	}

	/**
	 * Returns whether the application would start without a lock manager. That requires
	 * that none of its beans is known to use locks or roles, and that it has neither the
	 * light starter nor the client of the fallback. With one of these, it gets a lock
	 * manager in any case.
	 */
	public static boolean isTolerated(ConfigurableListableBeanFactory beans) {
		return !hasFallback(beans) && !new ClassPathResource(LIGHT_STARTER, beans.getBeanClassLoader()).exists()
				&& LockUsage.of(beans, LockMode.ENFORCE) == LockUsage.NONE;
	}

	private static boolean hasFallback(ConfigurableListableBeanFactory beans) {
		ClassLoader loader = beans.getBeanClassLoader();
		return hasClient(StoreTypes.load(loader).fallback(), loader);
	}

	private static boolean hasClient(StoreType type, @Nullable ClassLoader loader) {
		return type.requiredClasses().stream().allMatch((name) -> ClassUtils.isPresent(name, loader));
	}

	/**
	 * Returns the failure for an application that has {@linkplain NoStore no store}.
	 * @param nodes the value of {@code lock.nodes} without secrets, or {@code null} if it
	 * is not set
	 */
	static InvalidLockPropertyException failure(@Nullable String nodes, String advice) {
		return (nodes != null)
				? new InvalidLockPropertyException("lock.nodes", nodes, "the application has no store for locks",
						advice)
				: InvalidLockPropertyException.notSet("lock.nodes",
						"the application has no store for locks, or several of the same kind", advice);
	}

	/** Returns the failure for a type that {@code lock.nodes} names without its bean. */
	static InvalidLockPropertyException failure(StoreType type, StoreTypes types, @Nullable List<String> nodes) {
		StoreTypes.Entry stray = type.isFallback() ? types.stray(nodes) : null;
		if (stray == null || nodes == null) {
			return type.missing();
		}
		return new InvalidLockPropertyException(stray.property(),
				StoreTypes.hasOnlyWords(nodes) ? stray.text() : "******", "it names no known store",
				types.adviceOnEntries());
	}

	/**
	 * Says why an application has got no store. With the light starter, it may have asked
	 * for the fallback and lack only its client, or it may have listed an unknown store.
	 * Otherwise, the text is the general {@linkplain #advice() advice}.
	 */
	public static String advice(@Nullable BeanFactory factory, @Nullable Environment environment) {
		if (factory instanceof ConfigurableListableBeanFactory beans && environment != null && !hasFallback(beans)) {
			StoreTypes types = StoreTypes.load(beans.getBeanClassLoader());
			StoreTypes.Entry stray = types.stray(StoreTypes.nodes(environment));
			if (stray != null) {
				return "'%s' names no known store. %s".formatted(stray.property(), types.adviceOnEntries());
			}
			StoreChoice choice = StoreChoice.choose(beans, environment);
			StoreType fallback = choice.stores().stream().filter(StoreType::isFallback).findFirst().orElse(null);
			if (fallback != null && choice.reason() != StoreReason.LAST_RESORT) {

				return "The locks belong in %s, because %s. However, %s. %s".formatted(fallback.description(),
						choice.reason().text(), fallback.absence().reason(), fallback.absence().remedy());
			}
		}
		return advice();
	}

	/**
	 * Says how to use each of the supported stores, and how to run without locks. The
	 * fallback comes first if the application has its client. Otherwise it comes last,
	 * with the way to get that client. The text has no full stop at the end.
	 */
	public static String advice() {
		ClassLoader loader = ClassUtils.getDefaultClassLoader();
		StoreTypes types = StoreTypes.load(loader);
		StoreType fallback = types.fallback();
		String others = types.all()
			.stream()
			.filter((type) -> !type.isFallback())
			.map(StoreType::advice)
			.collect(Collectors.joining(". "));
		List<String> stores = hasClient(fallback, loader) ? List.of(fallback.advice(), others)
				: List.of(others, fallback.advice(), fallback.absence().remedy());
		return String.join(". ", stores)
				+ ". To run without locks, set 'lock.enabled=false'. In a test, add @AutoConfigureTestLocks";
	}

}
