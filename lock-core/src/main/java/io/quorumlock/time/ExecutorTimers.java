package io.quorumlock.time;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The {@link Timers} of an engine that runs on a scheduled executor with exactly one
 * thread. An example is the event loop that also serves the connections to Redis.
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
		this.executor.execute(() -> EngineTaskRunner.run(task, this.executor));
	}

	@Override
	public Timer schedule(long delayNanos, Runnable task) {
		try {
			ScheduledFuture<?> future = this.executor.schedule(() -> EngineTaskRunner.run(task, this.executor),
					delayNanos, TimeUnit.NANOSECONDS);
			return () -> future.cancel(false);
		}
		catch (RejectedExecutionException ex) {
			// The executor is shutting down. Its last tasks may still set timers, which
			// never fire
			return () -> {
			};
		}
	}

	@Override
	public boolean inThread() {
		return this.inThread.getAsBoolean();
	}

}
