package io.quorumlock.spring.time;

import java.time.Duration;

import io.quorumlock.time.Entropy;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;

/**
 * The clocks, the randomness, the timers and the threads of the Spring layer. An
 * application has one bean of this type, which a test replaces to run the real classes in
 * controlled time. Thread-safe.
 */
public interface TimeSource extends Ticker {

	/** Returns the source of random numbers. */
	Entropy entropy();

	/**
	 * Runs a task after a delay, and never within this call. All tasks share one thread,
	 * so they must not block.
	 */
	Timers.Timer schedule(Duration delay, Runnable task);

	/**
	 * Reports that a full heap has interrupted a step on which later timers or threads
	 * depend, such as those that poll a job. Nothing would start them again, so the lock
	 * engine stops, and the instance reports itself as broken. A task of
	 * {@link #schedule} need not call this method, but the callback of a future must,
	 * because the future hides its error.
	 */
	default void reportLostTimers(VirtualMachineError error) {
	}

	/**
	 * Starts a thread for a task that may block. The thread's name begins with the
	 * prefix.
	 */
	void start(String prefix, Runnable task);

}
