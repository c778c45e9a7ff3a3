package io.quorumlock.spring.autoconfigure.store;

import java.util.Comparator;
import java.util.List;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/**
 * The stores that keep the locks, and the reason why they were chosen.
 * <p>
 * The conditions {@linkplain #choose choose} among all types, and so decide which
 * {@link StoreConnector} beans are defined. No store can be added after that, but
 * {@code lock.nodes} can still change, for example in a test or after a build ahead of
 * time. Everything that runs later therefore asks for the choice that is
 * {@linkplain #inEffect in effect}.
 */
public record StoreChoice(List<StoreType> stores, StoreReason reason) {

	/**
	 * Returns the stores that the application asks for: those in {@code lock.nodes}, or
	 * else the store with the earliest {@link StoreReason}, or else the fallback.
	 */
	public static StoreChoice choose(ConfigurableListableBeanFactory beans, Environment environment) {
		StoreTypes types = StoreTypes.load(beans.getBeanClassLoader());
		return choose(types, types.all(), beans, environment);
	}

	/**
	 * Returns the stores that keep the locks, which are those whose beans are defined.
	 * Beside another store, the fallback counts only if {@code lock.nodes} names it. The
	 * list is empty if the library has defined no store.
	 */
	public static StoreChoice inEffect(ConfigurableListableBeanFactory beans, Environment environment) {
		StoreTypes types = StoreTypes.load(beans.getBeanClassLoader());
		List<StoreType> defined = types.defined(beans);
		boolean keepsFallback = defined.size() == 1
				|| types.listed(StoreTypes.nodes(environment)).contains(types.fallback());
		List<StoreType> stores = defined.stream().filter((type) -> keepsFallback || !type.isFallback()).toList();
		return new StoreChoice(stores, choose(types, stores, beans, environment).reason());
	}

	private static StoreChoice choose(StoreTypes types, List<StoreType> candidates,
			ConfigurableListableBeanFactory beans, Environment environment) {
		List<StoreType> fallback = List.of(types.fallback());
		List<String> nodes = StoreTypes.nodes(environment);
		if (nodes != null) {
			return new StoreChoice(nodes.isEmpty() ? fallback : types.listed(nodes), StoreReason.LISTED);
		}
		return candidates.stream()
			.flatMap((type) -> type.reason(beans, environment)
				.map((reason) -> new StoreChoice(List.of(type), reason))
				.stream())
			.min(Comparator.comparing(StoreChoice::reason))
			.orElse(new StoreChoice(fallback, StoreReason.LAST_RESORT));
	}

	/**
	 * Returns whether the beans of a type must be defined for this choice. The fallback
	 * also gets its beans if no other store has any, because its servers may still be
	 * listed later.
	 */
	public boolean needsBeansOf(Class<?> type, ConfigurableListableBeanFactory beans) {
		StoreTypes types = StoreTypes.load(beans.getBeanClassLoader());
		return this.stores.stream().anyMatch(type::isInstance)
				|| (type.isInstance(types.fallback()) && types.defined(beans).isEmpty());
	}

}
