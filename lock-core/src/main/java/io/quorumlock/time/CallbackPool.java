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
 * The threads that run the callbacks of users. A callback may block, so there is no limit
 * to their number, and no callback waits for another one to end.
 * <p>
 * A plain cached thread pool would start a thread for each callback that finds none idle.
 * In a burst, the engine's thread would then spend its time starting thousands of threads
 * instead of renewing leases. This pool calls for one more thread at a time, and each
 * thread runs callbacks until none is left.
 */
public final class CallbackPool implements Executor {

	private final ExecutorService threads;

	private final Queue<Runnable> callbacks = new ConcurrentLinkedQueue<>();

	/** Whether a thread has been called for, and has not yet begun. */
	private final AtomicBoolean called = new AtomicBoolean();

	public CallbackPool(ThreadFactory factory) {
		this.threads = Executors.newCachedThreadPool(factory);
	}

	@Override
	public void execute(Runnable callback) {
		if (this.threads.isShutdown()) {
			throw new RejectedExecutionException("The threads for callbacks have been shut down");
		}
		this.callbacks.add(callback);
		if (!callForThread() && this.callbacks.remove(callback)) {
			throw new RejectedExecutionException("The threads for callbacks have been shut down");
		}
	}

	/** Returns {@code false} if the pool has been shut down meanwhile. */
	private boolean callForThread() {
		if (!this.called.compareAndSet(false, true)) {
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
				this.called.set(false);
			}
		}
	}

	private void work() {
		this.called.set(false);
		for (Runnable next = this.callbacks.poll(); next != null; next = this.callbacks.poll()) {
			if (!this.callbacks.isEmpty()) {
				// This callback may block
				callForThread();
			}
			run(next);
		}
	}

	private static void run(Runnable callback) {
		try {
			callback.run();
		}
		catch (RuntimeException | Error ex) {
			Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), ex);
		}
		// An interrupt was meant for that callback, not for the next one
		Thread.interrupted();
	}

	/** Refuses further callbacks. Those that were accepted still run. */
	public void shutdown() {
		this.threads.shutdown();
	}

}
