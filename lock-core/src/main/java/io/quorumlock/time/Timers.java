package io.quorumlock.time;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * The engine's thread, and its timers. All state of the engine is confined to it, so
 * votes are counted without locks.
 */
public interface Timers {

	/** A thread stays awake for a wait up to this, as to park may take longer. */
	long SHORT_REST_NANOS = 200_000;

	/** Runs a task that does not block, after those queued before it. */
	void execute(Runnable task);

	/** Runs a task that does not block after a delay; soon if that is not positive. */
	Timer schedule(long delayNanos, Runnable task);

	/** Whether the caller is on the engine's thread. */
	boolean inThread();

	/**
	 * Runs a task on the engine's thread, at once if it is the caller's. Returns whether
	 * the thread still takes tasks.
	 */
	default boolean runOrQueue(Runnable task) {
		if (!inThread()) {
			return later(task);
		}
		task.run();
		return true;
	}

	/** The same, but never within this call. */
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
	 * Runs a task later, and lets the calling thread wait while it has time to spare. It
	 * may run the engine's tasks meanwhile, which saves waking another thread for each.
	 * @param spareNanos asked again and again; whoever shortens it unparks the thread
	 */
	@SuppressWarnings("ThreadPriorityCheck")
	default void standIn(Runnable task, LongSupplier spareNanos) {
		later(task);
		long spare;
		while ((spare = spareNanos.getAsLong()) > 0 && !Thread.interrupted()) {
			if (spare <= SHORT_REST_NANOS) {
				Thread.yield();
			}
			else {
				LockSupport.parkNanos(this, spare);
			}
		}
	}

	/** The same stage, completed on this thread. */
	default <T> CompletionStage<T> bring(CompletionStage<T> stage) {
		CompletableFuture<T> result = new CompletableFuture<>();
		stage.whenComplete((value, failure) -> runOrQueue(() -> {
			if (failure != null) {
				result.completeExceptionally(failure);
			}
			else {
				result.complete(value);
			}
		}));
		return result;
	}

	/** A scheduled task. */
	@FunctionalInterface
	interface Timer {

		/** Cancels the task if it has not started; harmless otherwise. */
		void cancel();

	}

}
