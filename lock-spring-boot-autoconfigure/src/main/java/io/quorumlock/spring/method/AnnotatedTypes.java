package io.quorumlock.spring.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;

import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/**
 * Rules out the classes in which an annotation does not occur. That is true of nearly
 * every bean, and one pass over a class and its supertypes shows it. Spring's search
 * instead goes through the supertypes again for each method.
 */
public final class AnnotatedTypes {

	private AnnotatedTypes() {
	}

	/**
	 * Returns whether a class, one of its supertypes or one of their methods may have an
	 * annotation, directly or as a part of a composed annotation.
	 */
	public static boolean mayHave(Class<?> type, Class<? extends Annotation> annotationType) {
		try {
			return occursIn(type, annotationType);
		}
		catch (RuntimeException | LinkageError ex) {
			// The exact search decides what to do about a class that cannot be read
			return true;
		}
	}

	private static boolean occursIn(@Nullable Class<?> type, Class<? extends Annotation> annotationType) {
		if (type == null || !AnnotationUtils.isCandidateClass(type, annotationType)) {
			return false;
		}
		if (isOn(type, annotationType)) {
			return true;
		}
		for (AnnotatedElement method : ReflectionUtils.getDeclaredMethods(type)) {
			if (isOn(method, annotationType)) {
				return true;
			}
		}
		for (Class<?> implemented : type.getInterfaces()) {
			if (occursIn(implemented, annotationType)) {
				return true;
			}
		}
		return occursIn(type.getSuperclass(), annotationType);
	}

	private static boolean isOn(AnnotatedElement element, Class<? extends Annotation> annotationType) {
		return element.getDeclaredAnnotations().length > 0 && MergedAnnotations.from(element).isPresent(annotationType);
	}

}
