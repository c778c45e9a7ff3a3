package io.quorumlock.time;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * {@link Timers} on a scheduled executor of exactly one thread, such as an event loop
 * that also serves the connections to the nodes.
 */
public final class ExecutorTimers implements Timers {

	private final ScheduledExecutorService executor;

	private final BooleanSupplier inThread;

	public ExecutorTimers(ScheduledExecutorService executor, BooleanSupplier inThread) {
		this.executor = executor;
		this.inThread = inThread;
	}

	@Override
	public void execute(Runnable task) {
		this.executor.execute(task);
	}

	@Override
	public Timer schedule(long delayNanos, Runnable task) {
		try {
			ScheduledFuture<?> future = this.executor.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
			return () -> future.cancel(false);
		}
		catch (RejectedExecutionException ex) {
			// One of the last tasks of a thread that ends: no timer fires any more
			return () -> {
			};
		}
	}

	@Override
	public boolean inThread() {
		return this.inThread.getAsBoolean();
	}

	/**
	 * Timers on a thread of their own, {@code lock-watchdog}, which starts with its first
	 * task.
	 */
	public static ExecutorTimers onOwnThread() {
		AtomicReference<@Nullable Thread> own = new AtomicReference<>();
		ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, (task) -> {
			Thread thread = new Thread(task, "lock-watchdog");
			thread.setDaemon(true);
			own.set(thread);
			return thread;
		});
		executor.setRemoveOnCancelPolicy(true);
		executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
		return new ExecutorTimers(executor, () -> Thread.currentThread() == own.get());
	}

	/** Ends the thread after the tasks that are due. */
	public void close() {
		this.executor.shutdown();
	}

}
