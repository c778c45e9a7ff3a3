package io.quorumlock.spring.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotationSelectors;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ReflectionUtils;

/**
 * Finds annotations that a class declares, but that the library does not apply. Unlike
 * the mistakes of {@link ProxyInterceptionCheck}, these cause only a warning, because
 * earlier versions have started with them.
 */
public final class UnappliedAnnotationFinder {

	private static final String ONE_LOCK = "Keep one of them. For several keys of one lock, write key = \"{#a, #b}\". "
			+ "For a second lock, move its annotation to a method of another bean, and call that method";

	private static final String ONE_ROLE = "Keep one of them, because different roles may have different leaders";

	private final Class<?> type;

	private final List<String> warnings = new ArrayList<>();

	private UnappliedAnnotationFinder(Class<?> type) {
		this.type = type;
	}

	/** Returns a message for each such annotation of a bean's class and its methods. */
	public static List<String> find(Class<?> type) {
		UnappliedAnnotationFinder finder = new UnappliedAnnotationFinder(type);
		finder.checkLockOnClass();
		if (AnnotatedElementUtils.hasAnnotation(type, LeaderOnly.class)) {
			finder.checkRivals(LeaderOnly.class, type);
			finder.checkUncoveredSchedules();
		}
		for (Class<? extends Annotation> annotationType : AnnotatedBeans.ANNOTATIONS) {
			for (Method method : AnnotatedMethods.of(type, annotationType)) {
				finder.checkRivals(annotationType, method);
				finder.checkPackage(annotationType, method);
			}
		}
		return List.copyOf(finder.warnings);
	}

	private void checkLockOnClass() {
		annotations(this.type).stream(DistributedLock.class)
			.forEach((lock) -> this.warnings.add(describe(lock.getSource()) + " has " + name(lock) + " on the type, "
					+ "where it takes no lock, because @DistributedLock applies only to methods. Move the annotation "
					+ "to each method that needs the lock"));
	}

	/** Reports annotations that lose against another one of the same type. */
	private <A extends Annotation> void checkRivals(Class<A> annotationType, AnnotatedElement element) {
		MergedAnnotations annotations = annotations(element);
		List<MergedAnnotation<A>> all = annotations.stream(annotationType).toList();
		if (all.size() < 2) {
			return;
		}
		MergedAnnotation<A> applied = annotations.get(annotationType, null,
				MergedAnnotationSelectors.firstDirectlyDeclared());
		List<MergedAnnotation<A>> ignored = all.stream()
			.filter((each) -> all.stream().noneMatch((other) -> overrides(other, each)))
			.filter((each) -> !each.synthesize().equals(applied.synthesize()))
			.toList();
		if (ignored.isEmpty()) {
			return;
		}
		boolean isInOnePlace = ignored.stream().allMatch((each) -> owner(each) == owner(applied));
		String others = ignored.stream().map((each) -> name(each, isInOnePlace)).collect(Collectors.joining(" and "));
		this.warnings.add(describe(isInOnePlace ? applied.getSource() : element) + " has more than one @"
				+ annotationType.getSimpleName() + ". Only " + name(applied, isInOnePlace) + " applies, and " + others
				+ ((ignored.size() > 1) ? " have" : " has") + " no effect. "
				+ ((annotationType == LeaderOnly.class) ? ONE_ROLE : ONE_LOCK));
	}

	/** Returns whether an annotation replaces one of a supertype, which is intended. */
	private static boolean overrides(MergedAnnotation<?> annotation, MergedAnnotation<?> other) {
		return owner(annotation) != owner(other) && owner(other).isAssignableFrom(owner(annotation));
	}

	private void checkPackage(Class<? extends Annotation> annotationType, Method method) {
		Class<?> owner = method.getDeclaringClass();
		if ((method.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.PRIVATE | Modifier.STATIC)) != 0
				|| isSamePackage(owner, this.type)) {
			return;
		}
		for (Class<?> each = this.type; each != null && each != owner; each = each.getSuperclass()) {
			// A method that overrides this one is checked in its place
			Method found = ReflectionUtils.findMethod(each, method.getName(), method.getParameterTypes());
			if (found != null && found.getDeclaringClass() == each && isSamePackage(owner, each)) {
				return;
			}
		}
		this.warnings.add(InvalidAnnotation.describe(this.type, method) + " is package-private and inherited from "
				+ owner.getName() + " in another package, so the proxy cannot intercept it, and @"
				+ annotationType.getSimpleName() + " has no effect. Make the method protected or public");
	}

	// For the JVM, packages of the same name differ if their class loaders do
	private static boolean isSamePackage(Class<?> one, Class<?> other) {
		return one.getPackageName().equals(other.getPackageName()) && one.getClassLoader() == other.getClassLoader();
	}

	/** Reports scheduled methods that the {@code @LeaderOnly} of the class leaves out. */
	private void checkUncoveredSchedules() {
		for (Method method : ReflectionUtils.getUniqueDeclaredMethods(this.type,
				ReflectionUtils.USER_DECLARED_METHODS)) {
			MergedAnnotations annotations = annotations(method);
			if ((annotations.isPresent(Scheduled.class) || annotations.isPresent(Schedules.class))
					&& !annotations.isPresent(DistributedLock.class)
					&& !AnnotationLookup.isPresent(LeaderOnly.class, this.type, method)) {
				this.warnings.add(InvalidAnnotation.describe(this.type, method) + " is @Scheduled and runs on every "
						+ "instance, because the @LeaderOnly of its class covers only public instance methods. Make "
						+ "it public. If it is meant for every instance, move it to a bean without @LeaderOnly");
			}
		}
	}

	private String describe(@Nullable Object source) {
		if (source instanceof Method method) {
			return InvalidAnnotation.describe(method.getDeclaringClass(), method);
		}
		return ((source instanceof Class<?> declaring) ? declaring : this.type).getName();
	}

	private static MergedAnnotations annotations(AnnotatedElement element) {
		return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
	}

	private static Class<?> owner(MergedAnnotation<?> annotation) {
		Object source = Objects.requireNonNull(annotation.getSource());
		return (source instanceof Method method) ? method.getDeclaringClass() : (Class<?>) source;
	}

	private static String name(MergedAnnotation<?> annotation, boolean isPlaceKnown) {
		return name(annotation) + (isPlaceKnown ? "" : " of " + owner(annotation).getSimpleName());
	}

	/** Returns the name of the annotation as the user has written it. */
	private static String name(MergedAnnotation<?> annotation) {
		return "@" + annotation.getRoot().getType().getSimpleName();
	}

}
