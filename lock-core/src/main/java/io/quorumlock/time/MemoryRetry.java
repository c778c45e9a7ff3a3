package io.quorumlock.time;

import java.util.concurrent.locks.LockSupport;

/**
 * Repeats a step that must not be lost to a full heap. The request that has filled the
 * heap usually fails and frees it within a moment.
 */
public final class MemoryRetry {

	private static final long PAUSE_NANOS = 100_000_000;

	/** With the pauses, these tries take at least a minute. */
	private static final int TRIES = 600;

	private MemoryRetry() {
	}

	/**
	 * Runs a step until it ends without an error of the JVM, and blocks meanwhile. The
	 * step must be safe to repeat, and should exist before the heap is full.
	 */
	public static void run(Runnable step) {
		for (int i = 1; i < TRIES; i++) {
			try {
				step.run();
				return;
			}
			catch (OutOfMemoryError | InternalError ex) {
				// The JVM reports a full heap as an InternalError while it links a lambda
				LockSupport.parkNanos(PAUSE_NANOS);
			}
		}
		step.run();
	}

}
