package io.quorumlock.spring.method;

import java.lang.reflect.AnnotatedElement;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ReflectionUtils;

/**
 * Rules out the classes that have no lock, no role and no schedule. That is true of
 * nearly every bean, and one pass over a class and its supertypes shows it. Spring's
 * search instead goes through the supertypes again for each method and each annotation.
 */
public final class AnnotatedTypes {

	/** Each class is asked about several times, and many classes share a supertype. */
	private static final Map<Class<?>, Boolean> KNOWN = Collections.synchronizedMap(new WeakHashMap<>());

	private AnnotatedTypes() {
	}

	/**
	 * Returns whether a class, one of its supertypes or one of their methods may have
	 * {@link DistributedLock}, {@link LeaderOnly} or {@link Scheduled}, directly or as a
	 * part of a composed annotation.
	 */
	public static boolean mayBeAnnotated(Class<?> type) {
		try {
			return isAnnotated(type);
		}
		catch (RuntimeException | LinkageError ex) {
			// The exact search decides what to do about a class that cannot be read
			return true;
		}
	}

	private static boolean isAnnotated(@Nullable Class<?> type) {
		if (type == null || !AnnotationUtils.isCandidateClass(type, Scheduled.class)) {
			return false;
		}
		Boolean known = KNOWN.get(type);
		if (known == null) {
			known = search(type);
			KNOWN.put(type, known);
		}
		return known;
	}

	private static boolean search(Class<?> type) {
		if (hasAnnotation(type)) {
			return true;
		}
		for (AnnotatedElement method : ReflectionUtils.getDeclaredMethods(type)) {
			if (hasAnnotation(method)) {
				return true;
			}
		}
		for (Class<?> implemented : type.getInterfaces()) {
			if (isAnnotated(implemented)) {
				return true;
			}
		}
		return isAnnotated(type.getSuperclass());
	}

	private static boolean hasAnnotation(AnnotatedElement element) {
		if (element.getDeclaredAnnotations().length == 0) {
			return false;
		}
		MergedAnnotations found = MergedAnnotations.from(element);
		return found.isPresent(DistributedLock.class) || found.isPresent(LeaderOnly.class)
				|| found.isPresent(Scheduled.class);
	}

}
