package io.quorumlock.time;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread to which the state of an engine is confined, with its clocks, and the
 * executor for callbacks of users. Thread-safe.
 */
public final class EngineThread {

	private static final Logger logger = LoggerFactory.getLogger(EngineThread.class);

	private final Ticker ticker;

	private final Timers timers;

	private final Executor callbacks;

	public EngineThread(Ticker ticker, Timers timers, Executor callbacks) {
		this.ticker = ticker;
		this.timers = timers;
		this.callbacks = callbacks;
	}

	public Ticker ticker() {
		return this.ticker;
	}

	public Timers timers() {
		return this.timers;
	}

	/** The executor on which users are called back. */
	public Executor callbacks() {
		return this.callbacks;
	}

	/** The monotonic clock. */
	public long nanos() {
		return this.ticker.nanos();
	}

	public Timers.Timer schedule(long delayNanos, Runnable task) {
		return this.timers.schedule(delayNanos, task);
	}

	/** Runs a task on this thread, at once if it is the caller's. */
	public void run(Runnable task) {
		this.timers.runOrQueue(task);
	}

	/** The same, with a task for the caller's thread in case this one has ended. */
	public void run(Runnable task, Runnable otherwise) {
		if (!this.timers.runOrQueue(task)) {
			otherwise.run();
		}
	}

	/**
	 * Runs a callback of a user on the callback executor. An exception that it throws is
	 * logged.
	 * @throws RejectedExecutionException if the executor has been shut down
	 */
	public void callBack(Runnable callback) {
		this.callbacks.execute(() -> {
			try {
				callback.run();
			}
			catch (RuntimeException ex) {
				logger.error("A callback for a lost lease failed", ex);
			}
		});
	}

}
