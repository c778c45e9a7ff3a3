package io.quorumlock.spring.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import org.springframework.aop.support.AopUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the methods of a class that have an annotation. */
public final class AnnotatedMethods {

	private AnnotatedMethods() {
	}

	static Set<Class<?>> typesToSearch(Class<?> beanType) {
		if (Proxy.isProxyClass(beanType)) {
			return ClassUtils.getAllInterfacesForClassAsSet(beanType);
		}
		return Set.of(ClassUtils.getUserClass(beanType));
	}

	/**
	 * Returns the methods of a class to which an annotation applies, including inherited
	 * methods.
	 */
	public static Set<Method> of(Class<?> type, Class<? extends Annotation> annotationType) {
		Set<Method> methods = new LinkedHashSet<>();
		if (AnnotatedTypes.mayBeAnnotated(type)) {
			ReflectionUtils.doWithMethods(type, (method) -> {
				Method specific = mostSpecific(method, type);
				if (AnnotationLookup.isPresent(annotationType, type, specific)) {
					methods.add(specific);
				}
			}, (method) -> !method.isBridge() && !method.isSynthetic() && method.getDeclaringClass() != Object.class);
		}
		return methods;
	}

	/** Returns the methods of a class that ask for a lock or a role. */
	public static List<LeasedMethod> of(Class<?> type) {
		return AnnotatedBeans.ANNOTATIONS.stream()
			.flatMap((annotation) -> of(type, annotation).stream()
				.map((method) -> new LeasedMethod(annotation, type, method)))
			.toList();
	}

	private static Method mostSpecific(Method method, Class<?> type) {
		boolean overridable = !Modifier.isPrivate(method.getModifiers()) && !Modifier.isStatic(method.getModifiers());
		return overridable ? AopUtils.getMostSpecificMethod(method, type) : method;
	}

}
