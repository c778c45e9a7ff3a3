package io.quorumlock.spring.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.annotation.LeaderOnly;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/**
 * Checks whether a proxy can intercept the calls of a method.
 *
 * @param classProxies whether beans are proxied by subclasses, not by their interfaces
 */
public record ProxyInterceptionCheck(boolean classProxies) {

	/** The remedy for work that a new leader has to do first. */
	public static final String RUN_ON_GRANT = "Write a method without parameters with @LeaderOnly(runOnGrant = true): "
			+ "it runs each time this instance becomes the leader";

	/** Reports a method whose calls no proxy can intercept. */
	public void check(Class<? extends Annotation> annotationType, Class<?> type, Method method,
			Consumer<InvalidAnnotation> mistakes) {
		int modifiers = method.getModifiers();
		String never = ", so @" + annotationType.getSimpleName() + " would never take effect";
		if (Modifier.isStatic(modifiers)) {
			mistakes.accept(InvalidAnnotation.of(type, method, "the method is static" + never,
					"Make it an instance method of a bean"));
		}
		else if (Modifier.isPrivate(modifiers)) {
			mistakes.accept(InvalidAnnotation.of(type, method, "the method is private" + never,
					"Make it public and call it from another bean"));
		}
		else if (isCalledBySpring(type, method) && AnnotatedElementUtils.hasAnnotation(method, annotationType)) {
			mistakes.accept(InvalidAnnotation.of(type, method,
					"Spring calls the method directly while it creates or destroys the bean" + never,
					(annotationType == LeaderOnly.class) ? RUN_ON_GRANT
							: "Call it from another bean, such as a listener of ApplicationReadyEvent"));
		}
		else if (byInterface(type)) {
			if (!isOnInterface(type, method)) {
				mistakes.accept(InvalidAnnotation.of(type, method,
						"the bean is proxied by its interfaces, and none of them has the method" + never,
						"Add it to an interface, or remove spring.aop.proxy-target-class=false"));
			}
		}
		else if (AnnotatedMethodPointcut.isFinalClass(type)) {
			mistakes.accept(InvalidAnnotation.of(type, method, "the class is final and cannot be proxied" + never,
					"Remove final from the class. In Kotlin, use the kotlin-spring plugin"));
		}
		else if (Modifier.isFinal(modifiers)) {
			mistakes.accept(InvalidAnnotation.of(type, method, "the method is final and cannot be proxied" + never,
					"Remove final from the method. In Kotlin, use the kotlin-spring plugin"));
		}
	}

	private static boolean isCalledBySpring(Class<?> type, Method method) {
		MergedAnnotations annotations = MergedAnnotations.from(method);
		return annotations.isPresent("jakarta.annotation.PostConstruct")
				|| annotations.isPresent("jakarta.annotation.PreDestroy")
				|| Stream.of(InitializingBean.class, DisposableBean.class)
					.anyMatch((callback) -> callback.isAssignableFrom(type)
							&& ClassUtils.hasMethod(callback, method.getName(), method.getParameterTypes()));
	}

	private boolean byInterface(Class<?> type) {
		return type.isInterface() || (!this.classProxies && userInterfaces(type).length > 0);
	}

	private static boolean isOnInterface(Class<?> type, Method method) {
		return method.getDeclaringClass().isInterface() || Arrays.stream(userInterfaces(type))
			.anyMatch((candidate) -> ClassUtils.hasMethod(candidate, method.getName(), method.getParameterTypes()));
	}

	private static Class<?>[] userInterfaces(Class<?> type) {
		return Arrays.stream(ClassUtils.getAllInterfacesForClass(type))
			.filter((candidate) -> candidate.getMethods().length > 0
					&& !candidate.getName().startsWith("org.springframework.")
					&& !candidate.getName().startsWith("java."))
			.toArray(Class<?>[]::new);
	}

}
