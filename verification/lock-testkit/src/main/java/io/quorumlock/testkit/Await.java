package io.quorumlock.testkit;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Waits for what other threads and processes do.
 */
public final class Await {

	private static final Duration SHORT_PAUSE = Duration.ofMillis(5);

	private static final Duration LONG_PAUSE = Duration.ofMillis(100);

	private Await() {
	}

	/**
	 * Waits until a condition holds.
	 * @param what the condition in words, for the message
	 * @param condition asked again and again
	 * @throws AssertionError if it does not hold within {@link TestTimeouts#LIMIT}, or if
	 * the thread is interrupted
	 */
	public static void until(String what, BooleanSupplier condition) {
		until(what, condition, SHORT_PAUSE);
	}

	/**
	 * Waits until a value is as expected. If the wait fails, the message shows the value
	 * that was last seen.
	 * @param what the condition in words, for the message
	 * @param value asked again and again
	 * @param expected the condition for the value
	 */
	public static <T extends @Nullable Object> void until(String what, Supplier<T> value, Predicate<T> expected) {
		until(what, value, expected, SHORT_PAUSE);
	}

	/**
	 * Waits like {@link #until(String, Supplier, Predicate)}, but asks only ten times a
	 * second. Use it if asking keeps the processors busy, as rendering a page does, and
	 * the condition does not pass quickly.
	 */
	public static <T extends @Nullable Object> void sparinglyUntil(String what, Supplier<T> value,
			Predicate<T> expected) {
		until(what, value, expected, LONG_PAUSE);
	}

	/**
	 * Waits like {@link #until(String, BooleanSupplier)}, but asks only ten times a
	 * second.
	 */
	public static void sparinglyUntil(String what, BooleanSupplier condition) {
		until(what, condition, LONG_PAUSE);
	}

	private static void until(String what, BooleanSupplier condition, Duration pause) {
		if (!holdsInTime(condition, pause)) {
			throw new AssertionError("Waited in vain until " + what);
		}
	}

	private static <T extends @Nullable Object> void until(String what, Supplier<T> value, Predicate<T> expected,
			Duration pause) {
		AtomicReference<@Nullable Object> lastSeen = new AtomicReference<>("nothing");
		RuntimeException interruption = null;
		try {
			if (holdsInTime(() -> {
				T seen = value.get();
				lastSeen.set(seen);
				return expected.test(seen);
			}, pause)) {
				return;
			}
		}
		catch (RuntimeException ex) {
			// The guard against hanging may interrupt the thread while it asks
			if (!Thread.currentThread().isInterrupted()) {
				throw ex;
			}
			interruption = ex;
		}
		throw new AssertionError("Waited in vain until " + what + ". Last seen: " + lastSeen.get(), interruption);
	}

	private static boolean holdsInTime(BooleanSupplier condition, Duration pause) {
		long start = System.nanoTime();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() - start > TestTimeouts.LIMIT.toNanos() || Thread.currentThread().isInterrupted()) {
				return false;
			}
			LockSupport.parkNanos(pause.toNanos());
		}
		return true;
	}

}
