package io.quorumlock.time;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The thread pool that runs the application's callbacks. A callback may block, so the
 * number of threads has no limit, and no callback waits for another callback to end.
 * <p>
 * A plain cached thread pool would start a thread for each callback that finds no idle
 * thread. In a burst, the engine thread would then spend its time starting thousands of
 * threads instead of renewing leases. This pool requests one more thread at a time, and
 * each thread runs callbacks until the queue is empty.
 */
public final class CallbackPool implements Executor {

	private final ExecutorService threads;

	private final Queue<Runnable> callbacks = new ConcurrentLinkedQueue<>();

	/** Whether a thread has been requested and has not started its work yet. */
	private final AtomicBoolean threadRequested = new AtomicBoolean();

	public CallbackPool(ThreadFactory factory) {
		this.threads = Executors.newCachedThreadPool(factory);
	}

	@Override
	public void execute(Runnable callback) {
		if (this.threads.isShutdown()) {
			throw new RejectedExecutionException("The threads for callbacks have been shut down");
		}
		this.callbacks.add(callback);
		if (!requestThread() && this.callbacks.remove(callback)) {
			throw new RejectedExecutionException("The threads for callbacks have been shut down");
		}
	}

	/**
	 * Requests a thread, unless a request is pending. Returns {@code false} if the pool
	 * has been shut down.
	 */
	private boolean requestThread() {
		if (!this.threadRequested.compareAndSet(false, true)) {
			return true;
		}
		boolean accepted = false;
		try {
			this.threads.execute(this::work);
			accepted = true;
			return true;
		}
		catch (RejectedExecutionException ex) {
			return false;
		}
		finally {
			if (!accepted) {
				this.threadRequested.set(false);
			}
		}
	}

	private void work() {
		this.threadRequested.set(false);
		for (Runnable next = this.callbacks.poll(); next != null; next = this.callbacks.poll()) {
			if (!this.callbacks.isEmpty()) {
				// This callback may block, so the remaining callbacks need another thread
				tryToRequestThread();
			}
			run(next);
		}
	}

	private void tryToRequestThread() {
		try {
			requestThread();
		}
		catch (OutOfMemoryError ex) {
			// This thread runs the remaining callbacks itself
		}
	}

	private static void run(Runnable callback) {
		try {
			callback.run();
		}
		catch (RuntimeException | Error ex) {
			report(ex);
		}
		// Clear the interrupt flag, so that it does not hit the next callback
		Thread.interrupted();
	}

	private static void report(Throwable failure) {
		try {
			Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), failure);
		}
		catch (OutOfMemoryError ex) {
			// The remaining callbacks matter more than this report
		}
	}

	/** Rejects further callbacks. The callbacks that were accepted before still run. */
	public void shutdown() {
		this.threads.shutdown();
	}

}
