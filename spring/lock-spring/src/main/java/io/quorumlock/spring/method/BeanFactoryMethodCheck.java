package io.quorumlock.spring.method;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Consumer;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * Recognizes annotations on {@code @Bean} methods. Such an annotation applies to the
 * creation of the bean, although its author usually means the work of the bean.
 */
public final class BeanFactoryMethodCheck {

	/** The callbacks that are written as lambdas, but not marked as functional. */
	private static final List<Class<?>> CALLBACKS = List.of(InitializingBean.class, SmartInitializingSingleton.class);

	/** The interfaces that make a class a callback. */
	private static final List<Class<?>> RUNNERS = List.of(CommandLineRunner.class, ApplicationRunner.class,
			Consumer.class);

	private BeanFactoryMethodCheck() {
	}

	/** Returns whether a method creates a bean that is a function or a callback. */
	public static boolean createsFunction(Method method) {
		Class<?> type = method.getReturnType();
		return (type.isAnnotationPresent(FunctionalInterface.class) || CALLBACKS.contains(type)
				|| RUNNERS.stream().anyMatch((runner) -> runner.isAssignableFrom(type))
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
