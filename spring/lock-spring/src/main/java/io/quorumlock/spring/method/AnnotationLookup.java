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
 * Finds the annotation that applies to a method. The method's own annotation comes first,
 * and then the annotation on the bean's class. The search includes composed annotations,
 * interfaces and superclasses.
 */
public final class AnnotationLookup {

	private AnnotationLookup() {
	}

	public static <A extends Annotation> @Nullable A find(Class<A> annotationType, Class<?> type, Method method) {
		A own = AnnotatedElementUtils.findMergedAnnotation(method, annotationType);
		return (own == null && isInherited(annotationType, type, method))
				? AnnotatedElementUtils.findMergedAnnotation(type, annotationType) : own;
	}

	public static boolean isPresent(Class<? extends Annotation> annotationType, Class<?> type, Method method) {
		return AnnotatedElementUtils.hasAnnotation(method, annotationType) || isInherited(annotationType, type, method);
	}

	/** Returns whether the class has the annotation, and passes it on to the method. */
	private static boolean isInherited(Class<? extends Annotation> annotationType, Class<?> type, Method method) {
		return isCoveredByType(annotationType, method) && AnnotatedElementUtils.hasAnnotation(type, annotationType)
				&& !(annotationType == LeaderOnly.class && ListenerExpressions.call(type, method));
	}

	// An annotation on a class covers neither static methods nor the methods of Object
	private static boolean isCoveredByType(Class<? extends Annotation> annotationType, Method method) {
		int modifiers = method.getModifiers();
		return (Modifier.isPublic(modifiers) || isLeadersHandler(annotationType, method))
				&& !Modifier.isStatic(modifiers) && !ReflectionUtils.isObjectMethod(method)
				&& isForTypes(annotationType);
	}

	// If a class is a message listener and has @LeaderOnly, the annotation covers its
	// handler methods even if they are not public
	private static boolean isLeadersHandler(Class<? extends Annotation> annotationType, Method method) {
		return annotationType == LeaderOnly.class && !Modifier.isPrivate(method.getModifiers())
				&& method.getDeclaredAnnotations().length > 0 && ListenerKind.isHandler(method);
	}

	private static boolean isForTypes(Class<? extends Annotation> annotationType) {
		Target target = annotationType.getAnnotation(Target.class);
		return target != null && List.of(target.value()).contains(ElementType.TYPE);
	}

}
