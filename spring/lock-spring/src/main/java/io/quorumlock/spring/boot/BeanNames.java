package io.quorumlock.spring.boot;

import java.util.List;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Finds beans of a type that the application may lack, without creating any bean. */
public final class BeanNames {

	private BeanNames() {
	}

	/** Returns the names of the beans of a type, or none if the class is missing. */
	public static List<String> ofType(ConfigurableListableBeanFactory beans, String type) {
		try {
			return List
				.of(beans.getBeanNamesForType(ClassUtils.forName(type, beans.getBeanClassLoader()), true, false));
		}
		catch (ClassNotFoundException | LinkageError ex) {
			return List.of();
		}
	}

	/** Returns whether this context itself has a bean of a type. */
	public static boolean hasLocal(ListableBeanFactory beans, Class<?> type) {
		return beans.getBeanNamesForType(type, true, false).length > 0;
	}

	/** Returns whether this context or one of its ancestors has a bean of a type. */
	public static boolean has(ListableBeanFactory beans, Class<?> type) {
		return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false).length > 0;
	}

	/**
	 * Returns whether a class is present, and this context or one of its ancestors has a
	 * bean of it.
	 */
	public static boolean has(ConfigurableListableBeanFactory beans, String type) {
		ClassLoader loader = beans.getBeanClassLoader();
		return ClassUtils.isPresent(type, loader) && has(beans, ClassUtils.resolveClassName(type, loader));
	}

}
