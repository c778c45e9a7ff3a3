package io.quorumlock.time;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Runs tasks and timers on the <em>engine thread</em>. The tasks run one at a time, and
 * only they touch the state of the protocol, so the engine counts votes without locks. A
 * task must never block, because the same thread renews all leases. A task that throws an
 * exception is logged, and does not affect other tasks. An {@link Error} causes a
 * {@linkplain #breakdown() breakdown}.
 */
public interface Timers {

	/** Queues a task behind the tasks that were queued earlier. */
	void execute(Runnable task);

	/** Runs a task after a delay, or as soon as possible if the delay is not positive. */
	Timer schedule(long delayNanos, Runnable task);

	/** Returns whether the caller is on the engine thread. */
	boolean inThread();

	/** Returns the record of whether an error has damaged the state of the engine. */
	default EngineBreakdown breakdown() {
		return EngineBreakdown.NEVER;
	}

	/**
	 * Runs a task at once if the caller is on the engine thread, and queues it otherwise.
	 * @return {@code false} if the engine thread no longer accepts tasks
	 */
	default boolean runOrQueue(Runnable task) {
		if (!inThread()) {
			return later(task);
		}
		try {
			task.run();
			return true;
		}
		catch (Error ex) {
			// A future or a driver further up the stack may swallow the error
			breakdown().report(ex);
			throw ex;
		}
	}

	/**
	 * Queues a task, even if the caller is on the engine thread.
	 * @return {@code false} if the engine thread no longer accepts tasks
	 */
	default boolean later(Runnable task) {
		try {
			execute(task);
			return true;
		}
		catch (RejectedExecutionException ex) {
			return false;
		}
	}

	/**
	 * Queues a task, and keeps the calling thread here for as long as it has no work of
	 * its own. An implementation may let the calling thread run the engine's tasks
	 * meanwhile, which saves waking another thread for each task.
	 * @param spareNanos returns how long the calling thread may still stay. It is called
	 * repeatedly, and code that shortens the time must unpark the thread
	 */
	default void runInline(Runnable task, LongSupplier spareNanos) {
		later(task);
		long spare;
		while ((spare = spareNanos.getAsLong()) > 0 && !Thread.interrupted()) {
			LockSupport.parkNanos(this, spare);
		}
	}

	/** Returns a stage with the same outcome that completes on the engine thread. */
	default <T> CompletionStage<T> bring(CompletionStage<T> stage) {
		CompletableFuture<T> result = new CompletableFuture<>();
		stage.whenComplete((value, failure) -> {
			try {
				runOrQueue(() -> {
					if (failure != null) {
						result.completeExceptionally(failure);
					}
					else {
						result.complete(value);
					}
				});
			}
			catch (Error ex) {
				breakdown().report(ex);
			}
		});
		return result;
	}

	/** A scheduled task. */
	@FunctionalInterface
	interface Timer {

		/** Cancels the task. Does nothing if the task has already started. */
		void cancel();

	}

}
