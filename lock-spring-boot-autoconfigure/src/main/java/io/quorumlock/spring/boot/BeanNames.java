package io.quorumlock.spring.boot;

import java.util.List;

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

}
