package io.quorumlock.time;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;

/**
 * The engine's thread, and its timers. All state of the engine is confined to it, so
 * votes are counted without locks.
 */
public interface Timers {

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
	 * Runs a task later, for a thread that has nothing else to do. The call may last
	 * until that thread is needed and unparked: meanwhile it runs the engine's tasks
	 * itself, which saves waking another thread for each.
	 */
	default void standIn(Runnable task, BooleanSupplier isNeeded) {
		later(task);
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
