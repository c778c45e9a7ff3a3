package io.quorumlock.testkit.junit;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.testkit.UnsupportedPlatformException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Skips a test that has ended with an {@link UnsupportedPlatformException}, and prints
 * each reason once.
 */
public final class PlatformSkips extends AroundTestCode {

	private static final Set<String> reasons = ConcurrentHashMap.newKeySet();

	@Override
	<T extends @Nullable Object> T around(Invocation<T> invocation, ExtensionContext context) throws Throwable {
		try {
			return invocation.proceed();
		}
		catch (Throwable ex) {
			for (Throwable cause = ex; cause != null; cause = cause.getCause()) {
				if (cause instanceof UnsupportedPlatformException) {
					throw skip(String.valueOf(cause.getMessage()));
				}
			}
			throw ex;
		}
	}

	private static TestAbortedException skip(String reason) {
		if (reasons.add(reason)) {
			BuildLog.print("Some tests are skipped. " + reason);
		}
		return new TestAbortedException(reason);
	}

}
