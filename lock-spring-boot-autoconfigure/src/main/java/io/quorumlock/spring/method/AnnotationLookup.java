package io.quorumlock.spring.method;

import java.lang.annotation.Annotation;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;

import io.quorumlock.annotation.LeaderOnly;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the annotation of a method: its own, or else that of the bean's class. Composed
 * annotations, interfaces and superclasses are searched, too.
 */
public final class AnnotationLookup {

	private AnnotationLookup() {
	}

	public static <A extends Annotation> @Nullable A find(Class<A> annotationType, Class<?> type, Method method) {
		A own = AnnotatedElementUtils.findMergedAnnotation(method, annotationType);
		return (own == null && isCoveredByType(annotationType, method))
				? AnnotatedElementUtils.findMergedAnnotation(type, annotationType) : own;
	}

	static boolean isPresent(Class<? extends Annotation> annotationType, Class<?> type, Method method) {
		return AnnotatedElementUtils.hasAnnotation(method, annotationType) || (isCoveredByType(annotationType, method)
				&& AnnotatedElementUtils.hasAnnotation(type, annotationType));
	}

	// An annotation on a class does not mean static methods, nor those of every object
	private static boolean isCoveredByType(Class<? extends Annotation> annotationType, Method method) {
		int modifiers = method.getModifiers();
		return (Modifier.isPublic(modifiers) || isLeadersHandler(annotationType, method))
				&& !Modifier.isStatic(modifiers) && !ReflectionUtils.isObjectMethod(method)
				&& isForTypes(annotationType);
	}

	// With both annotations on the class, the listener is meant, whatever its handlers
	// are
	private static boolean isLeadersHandler(Class<? extends Annotation> annotationType, Method method) {
		return annotationType == LeaderOnly.class && !Modifier.isPrivate(method.getModifiers())
				&& method.getDeclaredAnnotations().length > 0 && ListenerKind.isHandler(method);
	}

	private static boolean isForTypes(Class<? extends Annotation> annotationType) {
		Target target = annotationType.getAnnotation(Target.class);
		return target != null && List.of(target.value()).contains(ElementType.TYPE);
	}

}
