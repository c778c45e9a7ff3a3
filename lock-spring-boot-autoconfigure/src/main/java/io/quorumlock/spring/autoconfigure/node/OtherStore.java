package io.quorumlock.spring.autoconfigure.node;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.quorumlock.node.set.Member;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredPeers;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Lazy;

/**
 * A store that the application is connected to, and in which other instances may keep the
 * same locks.
 */
public interface OtherStore {

	/** The name of the bean that connects to it. */
	String name();

	/** Finds the instances that should use the same store as this one. */
	RegisteredPeers look(Member self, @Nullable PeerNodeSet own) throws Exception;

	/** Takes back what others were told. */
	default void leave(Member self) throws Exception {
	}

	/** The beans of a type that the application creates anyway, by their names. */
	static <T> Map<String, T> beans(ConfigurableListableBeanFactory factory, Class<T> type) {
		Map<String, T> beans = new TreeMap<>();
		for (String name : factory.getBeanNamesForType(type, false, false)) {
			// With lazy initialization all beans are lazy, and only the annotation tells
			if (!factory.isCurrentlyInCreation(name) && factory.findAnnotationOnBean(name, Lazy.class, false) == null) {
				beans.put(name, factory.getBean(name, type));
			}
		}
		return beans;
	}

	/** Finds all stores of one kind. */
	@FunctionalInterface
	interface Finder {

		/** The stores, of which none has been asked yet. */
		List<OtherStore> stores();

	}

}
