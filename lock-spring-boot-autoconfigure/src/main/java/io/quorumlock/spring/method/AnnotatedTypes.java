package io.quorumlock.spring.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

/**
 * Rules out the classes in which an annotation does not occur. That is true of nearly
 * every bean, and one pass over a class and its supertypes shows it. Spring's search
 * instead goes through the supertypes again for each method.
 */
public final class AnnotatedTypes {

	/** The advisors, the index and the jobs all ask about the same classes. */
	private static final Map<Class<?>, Annotation[]> WRITTEN = new ConcurrentReferenceHashMap<>();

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
		Annotation[] written = WRITTEN.computeIfAbsent(type, AnnotatedTypes::writtenIn);
		if (written.length > 0 && MergedAnnotations.from(written).isPresent(annotationType)) {
			return true;
		}
		for (Class<?> implemented : type.getInterfaces()) {
			if (occursIn(implemented, annotationType)) {
				return true;
			}
		}
		return occursIn(type.getSuperclass(), annotationType);
	}

	/** Returns the annotations on a class itself and on the methods that it declares. */
	private static Annotation[] writtenIn(Class<?> type) {
		List<Annotation> written = new ArrayList<>();
		Collections.addAll(written, type.getDeclaredAnnotations());
		for (Method method : ReflectionUtils.getDeclaredMethods(type)) {
			Collections.addAll(written, method.getDeclaredAnnotations());
		}
		return written.toArray(new Annotation[0]);
	}

}
