package io.quorumlock.testkit;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Waits for what other threads and processes do.
 */
public final class Await {

	private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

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
		long start = System.nanoTime();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() - start > Patience.LIMIT.toNanos() || Thread.currentThread().isInterrupted()) {
				throw new AssertionError("Waited in vain until " + what);
			}
			LockSupport.parkNanos(PAUSE_NANOS);
		}
	}

}
