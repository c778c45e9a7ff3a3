package io.quorumlock.spring.autoconfigure.store;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegisteredPeers;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Lazy;

/**
 * A store to which the application has a connection, and in which other instances might
 * keep the same locks. {@link OtherStoreDetector} searches these stores to detect
 * instances that have chosen a different store.
 */
public interface UnusedStoreProbe {

	/**
	 * The name that stands for the instances in a store that cannot list them for now. It
	 * keeps this instance from taking locks, but not from starting.
	 */
	String HIDDEN = "hidden-by-a-table-lock";

	/** Returns the name of the bean that connects to the store. */
	String name();

	/**
	 * Finds the instances that are registered in this store and should share their locks
	 * with this instance. If {@code own} is given and the store supports it, this
	 * instance also leaves an entry, so that the other instances can find it.
	 */
	RegisteredPeers readPeers(RegisteredLockManager self, @Nullable PeerNodeSet own) throws Exception;

	/** Removes the entry that {@link #readPeers} has left for other instances, if any. */
	default void leave(RegisteredLockManager self) throws Exception {
	}

	/** Closes the connections. Another thread may still be waiting for the store. */
	default void close() {
	}

	/** Returns whether a bean is neither marked as lazy nor still being created. */
	static boolean mayCreate(ConfigurableListableBeanFactory factory, String name) {
		// With spring.main.lazy-initialization, every bean definition is lazy. Only the
		// annotation shows that a bean is meant not to be created.
		return !factory.isCurrentlyInCreation(name) && factory.findAnnotationOnBean(name, Lazy.class, false) == null;
	}

	/**
	 * Returns the beans of a type by their names. Beans that are marked as lazy or are
	 * still being created are left out.
	 */
	static <T> Map<String, T> beans(ConfigurableListableBeanFactory factory, Class<T> type) {
		Map<String, T> beans = new TreeMap<>();
		for (String name : factory.getBeanNamesForType(type, false, false)) {
			if (mayCreate(factory, name)) {
				beans.put(name, factory.getBean(name, type));
			}
		}
		return beans;
	}

	/** Finds all stores of one kind. */
	@FunctionalInterface
	interface Finder {

		/** Returns the stores, without sending any request to them. */
		List<UnusedStoreProbe> stores();

	}

}
