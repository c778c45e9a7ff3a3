package io.quorumlock.time;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Gives access to the engine thread, to the clocks, and to the executor for the
 * application's callbacks. This class is thread-safe.
 *
 * @param callbacks runs the application's callbacks
 * @see Timers
 */
public record EngineThread(Ticker ticker, Timers timers, Executor callbacks) {

	private static final Logger logger = Loggers.get(EngineThread.class);

	private static final LogThrottle failures = new LogThrottle(logger);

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
				failures.atError()
					.setCause(ex)
					.log("A callback, such as one passed to Lease.onLost(), threw an exception. "
							+ "Handle the exception in the callback");
			}
		});
	}

	/** Returns the record of whether an error has damaged the state of the engine. */
	public EngineBreakdown breakdown() {
		return this.timers.breakdown();
	}

	/**
	 * Returns a future for the application, which completes on the callback executor.
	 * @param outcome may complete on the engine thread
	 * @param afterBreakdown returns or throws the result if the engine breaks down first
	 */
	public <T extends @Nullable Object, R extends @Nullable Object> CompletableFuture<R> deliver(
			CompletableFuture<T> outcome, Function<? super T, R> mapping, Supplier<R> afterBreakdown) {
		return guard(outcome.thenApplyAsync(mapping, this::complete), afterBreakdown);
	}

	/**
	 * Makes sure that a future completes even if the engine breaks down, and returns it.
	 * @param afterBreakdown returns or throws the result in that case
	 */
	public <T extends @Nullable Object> CompletableFuture<T> guard(CompletableFuture<T> result,
			Supplier<T> afterBreakdown) {
		breakdown().onBreakdownBefore(result, () -> this.callbacks
			.execute(() -> MemoryRetry.run(() -> result.completeAsync(afterBreakdown, Runnable::run))));
		return result;
	}

	/**
	 * A future records what its stages throw. It throws only if it has lost some stages.
	 */
	private void complete(Runnable completion) {
		this.callbacks.execute(() -> {
			try {
				completion.run();
			}
			catch (Error ex) {
				breakdown().report(ex);
			}
		});
	}

}
