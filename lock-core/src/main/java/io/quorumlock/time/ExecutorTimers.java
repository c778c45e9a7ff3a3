package io.quorumlock.time;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * The {@link Timers} of an engine that runs on a scheduled executor with exactly one
 * thread. An example is the event loop that also serves the connections to Redis.
 */
public final class ExecutorTimers implements Timers {

	private final ScheduledExecutorService executor;

	private final BooleanSupplier inThread;

	private final EngineBreakdown breakdown = new EngineBreakdown(this::wake);

	private final Runnable replaceThread = this::replaceThread;

	/** Runs the tasks after an error has ended the thread of the executor. */
	private volatile @Nullable EngineLoop substitute;

	private volatile boolean closed;

	public ExecutorTimers(ScheduledExecutorService executor, BooleanSupplier inThread) {
		this.executor = executor;
		this.inThread = inThread;
	}

	@Override
	public void execute(Runnable task) {
		EngineLoop other = this.substitute;
		if (other != null) {
			other.execute(task);
		}
		else {
			this.executor.execute(() -> EngineTaskRunner.run(task, this.executor, this.breakdown));
		}
	}

	@Override
	public Timer schedule(long delayNanos, Runnable task) {
		EngineLoop other = this.substitute;
		if (other != null) {
			return other.schedule(delayNanos, task);
		}
		try {
			ScheduledFuture<?> future = this.executor.schedule(
					() -> EngineTaskRunner.run(task, this.executor, this.breakdown), delayNanos, TimeUnit.NANOSECONDS);
			return () -> cancel(future);
		}
		catch (RejectedExecutionException ex) {
			// The executor is shutting down. Its last tasks may still set timers, which
			// never fire
			return () -> {
			};
		}
	}

	private static void cancel(ScheduledFuture<?> timer) {
		try {
			timer.cancel(false);
		}
		catch (RejectedExecutionException ex) {
			// Netty's loop has ended without cancelling its timers, which never fire
		}
	}

	/**
	 * An executor that rejects tasks before it was closed is ending, and the substitute
	 * will run the steps. A caller that ran them would set timers that never fire.
	 */
	private boolean wake() {
		return later(() -> {
		}) || !this.closed;
	}

	@Override
	public boolean inThread() {
		EngineLoop other = this.substitute;
		return (other != null) ? other.inThread() : this.inThread.getAsBoolean();
	}

	@Override
	public EngineBreakdown breakdown() {
		return this.breakdown;
	}

	/**
	 * Reports that the thread of the executor ends although nobody has shut it down. Its
	 * tasks and timers are lost, so the engine breaks down. Another thread takes over, so
	 * that holders and leaders still learn when their leases end. The ending thread calls
	 * this method.
	 */
	public void threadEnds() {
		MemoryRetry.run(this.replaceThread);
	}

	private void replaceThread() {
		if (this.substitute == null) {
			this.substitute = new EngineLoop(this.breakdown);
		}
		this.breakdown.report(new IllegalStateException("The thread '" + Thread.currentThread().getName()
				+ "' has ended, usually because of an OutOfMemoryError"));
		execute(this.breakdown::timersWereLost);
	}

	/**
	 * Announces the shutdown of the executor, and ends the thread that has taken over, if
	 * there is one.
	 */
	public void closeSubstitute() {
		this.closed = true;
		EngineLoop other = this.substitute;
		if (other != null) {
			other.close();
		}
	}

}
