package io.quorumlock.testing;

import java.util.function.LongSupplier;

/**
 * Time for what must not happen side by side to happen.
 */
public final class Spin {

	private static final long NANOS = 50_000;

	private Spin() {
	}

	/**
	 * Keeps the thread busy for a moment.
	 */
	public static void aMoment() {
		// Holds at any speed: a slow machine only makes the moment longer.
		LongSupplier clock = System::nanoTime;
		long start = clock.getAsLong();
		while (clock.getAsLong() - start < NANOS) {
			Thread.onSpinWait();
		}
	}

}
