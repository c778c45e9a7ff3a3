package io.quorumlock.spring.versions;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * Reads the status of a job by reflection. The callers also run on the released versions,
 * whose internal classes have other names and packages.
 */
final class Internals {

	private Internals() {
	}

	static Object status(ApplicationContext context, String job) {
		return ((CompletableFuture<?>) call(context.getBean("lockScheduledRuns"), "readStatus", job)).join();
	}

	static List<?> list(Object target, String method) {
		return (List<?>) call(target, method);
	}

	static Object call(Object target, String method, Object... arguments) {
		return ReflectionTestUtils.invokeMethod(target, method, arguments);
	}

}
