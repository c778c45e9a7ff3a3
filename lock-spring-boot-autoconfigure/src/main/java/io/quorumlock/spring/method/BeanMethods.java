package io.quorumlock.spring.method;

import java.lang.reflect.Method;
import java.util.List;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * Recognizes annotations on {@code @Bean} methods. Such an annotation applies to the
 * creation of the bean, although its author usually means the work of the bean.
 */
public final class BeanMethods {

	/** The callbacks that are written as lambdas, but not marked as functional. */
	private static final List<Class<?>> CALLBACKS = List.of(InitializingBean.class, SmartInitializingSingleton.class);

	private BeanMethods() {
	}

	/** Returns whether a method creates a bean that is a function or a callback. */
	public static boolean createsFunction(Method method) {
		Class<?> type = method.getReturnType();
		return (type.isAnnotationPresent(FunctionalInterface.class) || CALLBACKS.contains(type)
				|| type.getName().startsWith("kotlin.jvm.functions.")) && annotations(method).isPresent(Bean.class);
	}

	/** Returns whether a method creates a bean while the application starts. */
	public static boolean runsAtStartup(Class<?> type, Method method) {
		MergedAnnotations annotations = annotations(method);
		return annotations.isPresent(Bean.class) && !annotations.isPresent(Lazy.class)
				&& !annotations.isPresent(Scope.class) && !MergedAnnotations.from(type).isPresent(Lazy.class);
	}

	private static MergedAnnotations annotations(Method method) {
		return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
	}

}
