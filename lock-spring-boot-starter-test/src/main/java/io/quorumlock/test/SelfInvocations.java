package io.quorumlock.test;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.quorumlock.spring.method.SelfCallFinder;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Assertions that fail if a class calls one of its own {@code @DistributedLock} or
 * {@code @LeaderOnly} methods. Such a call bypasses the Spring proxy, so the method runs
 * on every instance and without the lock. A call is allowed if the calling method has the
 * same lock name and key, or the same role.
 * <p>
 * The assertions also find method references such as {@code this::report}, calls in
 * lambdas, and calls in inherited code.
 */
public final class SelfInvocations {

	private SelfInvocations() {
	}

	/**
	 * Asserts that no bean calls one of its own annotated methods.
	 * @param context the application context
	 * @throws AssertionError if there are such calls; the message names each caller and
	 * the method that it calls
	 */
	public static void assertNone(ConfigurableApplicationContext context) {
		assertNone(Stream.of(context.getBeanNamesForType(Object.class))
			.map((name) -> AutoProxyUtils.determineTargetClass(context.getBeanFactory(), name))
			.filter(Objects::nonNull)
			.toArray(Class<?>[]::new));
	}

	/**
	 * Asserts that none of the given classes calls one of its own annotated methods.
	 * Inherited methods are checked too.
	 * @param types the classes of the beans
	 * @throws AssertionError if there are such calls; the message names each caller and
	 * the method that it calls
	 */
	public static void assertNone(Class<?>... types) {
		List<String> calls = Stream.of(types).flatMap((type) -> SelfCallFinder.find(type).stream()).distinct().toList();
		if (!calls.isEmpty()) {
			throw new AssertionError(String.join(System.lineSeparator(), calls));
		}
	}

}
