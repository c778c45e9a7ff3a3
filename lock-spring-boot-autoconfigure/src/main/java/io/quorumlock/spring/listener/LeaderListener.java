package io.quorumlock.spring.listener;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.leader.LeaderDefinitionReader;
import io.quorumlock.spring.method.AnnotatedMethods;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.InvalidAnnotationException;
import io.quorumlock.spring.method.ListenerKind;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * A message listener with {@link LeaderOnly}.
 *
 * @param name the method, or the class for a listener on a class
 * @param methods the annotated methods that the container calls
 */
record LeaderListener(String name, String role, List<Method> methods) {

	private static final Logger logger = LoggerFactory.getLogger(LeaderListener.class);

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
