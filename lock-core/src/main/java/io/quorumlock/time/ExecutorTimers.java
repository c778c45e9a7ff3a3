package io.quorumlock.time;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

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

}
