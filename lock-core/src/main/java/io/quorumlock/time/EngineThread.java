package io.quorumlock.time;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives access to the engine thread, to the clocks, and to the executor for the
 * application's callbacks. This class is thread-safe.
 *
 * @param callbacks runs the application's callbacks
 * @see Timers
 */
public record EngineThread(Ticker ticker, Timers timers, Executor callbacks) {

	private static final Logger logger = LoggerFactory.getLogger(EngineThread.class);

	/** Returns the time on the monotonic clock. */
	public long nanos() {
		return this.ticker.nanos();
	}

	public Timers.Timer schedule(long delayNanos, Runnable task) {
		return this.timers.schedule(delayNanos, task);
	}

	/** Runs a task on the engine thread, at once if the caller is on that thread. */
	public void run(Runnable task) {
		this.timers.runOrQueue(task);
	}

	/**
	 * Runs a task on the engine thread. If the engine thread has ended, runs
	 * {@code otherwise} on the calling thread instead.
	 */
	public void run(Runnable task, Runnable otherwise) {
		if (!this.timers.runOrQueue(task)) {
			otherwise.run();
		}
	}

	/**
	 * Runs a callback of the application on the callback executor, and logs any exception
	 * that the callback throws.
	 * @throws RejectedExecutionException if the executor has been shut down
	 */
	public void callBack(Runnable callback) {
		this.callbacks.execute(() -> {
			try {
				callback.run();
			}
			catch (RuntimeException ex) {
				logger.error("A callback, such as one passed to Lease.onLost(), threw an exception. "
						+ "Handle the exception in the callback", ex);
			}
		});
	}

}
