package io.quorumlock.spring.listener;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.boot.ForeignField;
import io.quorumlock.spring.leader.LeaderDefinitionReader;
import io.quorumlock.spring.method.AnnotatedMethods;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.InvalidAnnotationException;
import io.quorumlock.spring.method.ListenerKind;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/**
 * A message listener with {@link LeaderOnly}.
 *
 * @param name the method, or the class for a listener on a class
 * @param methods the annotated methods that the container calls
 */
record LeaderListener(String name, String role, List<Method> methods) {

	private static final Logger logger = Loggers.get(LeaderListener.class);

	/**
	 * Describes the listener behind an endpoint. Returns {@code null} if the listener is
	 * not {@code @LeaderOnly}, and so runs on every instance.
	 */
	static @Nullable LeaderListener of(BrokerAdapter.Listener listener, LeaderDefinitionReader reader) {
		Class<?> type = ClassUtils.getUserClass(AopUtils.getTargetClass(listener.bean()));
		Method called = listener.method();
		if (called == null) {
			return ofClass(type, reader);
		}
		Method method = AopUtils.getMostSpecificMethod(called, type);
		String name = InvalidAnnotation.describe(type, method);
		if (AnnotationLookup.find(LeaderOnly.class, type, method) != null) {
			return new LeaderListener(name, reader.role(type, method), List.of(method));
		}
		if (AnnotatedElementUtils.hasAnnotation(type, LeaderOnly.class)) {
			logger.warn("The listener {} runs on every instance, because @LeaderOnly on a class applies only to its "
					+ "public methods. Make the method public, or put @LeaderOnly on it", name);
		}
		return null;
	}

	/**
	 * Does the same for an endpoint that its {@link BrokerAdapter} cannot read. It
	 * searches the fields of the endpoint, and one level further, because the endpoint of
	 * a retry topic refers to its bean indirectly.
	 */
	static @Nullable LeaderListener ofUnknown(Object endpoint, LeaderDefinitionReader reader) {
		List<Object> parts = ForeignField.referencesOf(endpoint);
		Method method = parts.stream()
			.filter(Method.class::isInstance)
			.map(Method.class::cast)
			.findFirst()
			.orElse(null);
		return Stream.concat(parts.stream(), parts.stream().flatMap((part) -> ForeignField.referencesOf(part).stream()))
			.filter((bean) -> method == null || method.getDeclaringClass().isInstance(bean))
			.flatMap((bean) -> Stream.ofNullable(of(new BrokerAdapter.Listener(bean, method), reader)))
			.findFirst()
			.orElse(null);
	}

	/**
	 * Returns whether a class has a {@code @LeaderOnly} method with an annotation of a
	 * library.
	 */
	static boolean isDeclaredIn(Class<?> type, String packagePrefix) {
		return AnnotatedMethods.of(ClassUtils.getUserClass(type), LeaderOnly.class)
			.stream()
			.flatMap((method) -> MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).stream())
			.anyMatch((annotation) -> annotation.getType().getName().startsWith(packagePrefix));
	}

	private static @Nullable LeaderListener ofClass(Class<?> type, LeaderDefinitionReader reader) {
		List<Method> handlers = AnnotatedMethods.of(type, LeaderOnly.class)
			.stream()
			.filter(ListenerKind::isHandler)
			.toList();
		Set<String> roles = new TreeSet<>(handlers.stream().map((handler) -> reader.role(type, handler)).toList());
		if (roles.size() > 1) {
			throw new InvalidAnnotationException(List.of(new InvalidAnnotation(type.getName(),
					"its handlers share one listener container, which cannot follow all of the roles " + roles,
					"Give them the same role, or move each role to a listener of its own")));
		}
		return roles.isEmpty() ? null : new LeaderListener(type.getName(), roles.iterator().next(), handlers);
	}

}
