package io.quorumlock.testkit;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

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
	 * @throws AssertionError if it does not hold within {@link Patience#LIMIT}, or if the
	 * thread is interrupted
	 */
	public static void until(String what, BooleanSupplier condition) {
		until(what, condition, SHORT_PAUSE);
	}

	/**
	 * Waits like {@link #until(String, BooleanSupplier)}, but asks only ten times a
	 * second. Use it if asking keeps the processors busy, as rendering a page does, and
	 * the condition does not pass quickly.
	 * @param what the condition in words, for the message
	 * @param condition asked again and again
	 */
	public static void sparinglyUntil(String what, BooleanSupplier condition) {
		until(what, condition, LONG_PAUSE);
	}

	private static void until(String what, BooleanSupplier condition, Duration pause) {
		long start = System.nanoTime();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() - start > Patience.LIMIT.toNanos() || Thread.currentThread().isInterrupted()) {
				throw new AssertionError("Waited in vain until " + what);
			}
			LockSupport.parkNanos(pause.toNanos());
		}
	}

}
