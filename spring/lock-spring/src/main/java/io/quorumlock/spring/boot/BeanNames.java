package io.quorumlock.spring.boot;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.SimpleAliasRegistry;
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

	/**
	 * Returns the name under which a bean is registered. The name of one of the library's
	 * beans is only an alias if the application has replaced that bean by its former
	 * name.
	 */
	public static String canonical(BeanFactory beans, String name) {
		return (beans instanceof SimpleAliasRegistry aliases) ? aliases.canonicalName(name) : name;
	}

	/** Returns the singleton with this name or alias, if it has been created. */
	public static @Nullable Object singleton(ConfigurableListableBeanFactory beans, String name) {
		return beans.getSingleton(canonical(beans, name));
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
