package io.quorumlock.spring.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.stream.Collectors;

/**
 * A method of a bean that asks for a lock or a role.
 *
 * @param annotationType the annotation with which it asks
 * @param type the class of the bean
 * @param method the method
 */
public record LeasedMethod(Class<? extends Annotation> annotationType, Class<?> type, Method method) {

	/** Returns the names of methods for a message, sorted and without repetitions. */
	public static String describe(Collection<LeasedMethod> methods) {
		return methods.stream().map(LeasedMethod::toString).distinct().sorted().collect(Collectors.joining(", "));
	}

	@Override
	public String toString() {
		return InvalidAnnotation.describe(this.type, this.method);
	}

}
