package io.quorumlock.test;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.quorumlock.spring.method.SelfCalls;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Fails a test if a class calls one of its own methods with {@code @DistributedLock} or
 * {@code @LeaderOnly}. Such a call passes no proxy, so it runs on every instance, without
 * the lock. A caller whose annotation has the same name and key, or the same role, is
 * fine.
 */
public final class SelfInvocations {

	private SelfInvocations() {
	}

	/**
	 * Checks the classes of all beans.
	 * @param context the application
	 * @throws AssertionError with the caller and the method of each such call
	 */
	public static void assertNone(ConfigurableApplicationContext context) {
		assertNone(Stream.of(context.getBeanNamesForType(Object.class))
			.map((name) -> AutoProxyUtils.determineTargetClass(context.getBeanFactory(), name))
			.filter(Objects::nonNull)
			.toArray(Class<?>[]::new));
	}

	/**
	 * Checks classes, with what they inherit.
	 * @param types the classes of beans
	 * @throws AssertionError with the caller and the method of each such call
	 */
	public static void assertNone(Class<?>... types) {
		List<String> calls = Stream.of(types).flatMap((type) -> SelfCalls.find(type).stream()).distinct().toList();
		if (!calls.isEmpty()) {
			throw new AssertionError(String.join(System.lineSeparator(), calls));
		}
	}

}
