package io.quorumlock.node.worker;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.EngineBreakdown;
import io.quorumlock.time.TracingSuppression;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * The thread that sends the requests of a node, because the engine's thread must not
 * block. Between requests, it runs the engine's tasks inline.
 */
final class Worker {

	private final ThreadPoolExecutor executor = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS,
			new LinkedBlockingQueue<>(), this::newThread, new ThreadPoolExecutor.DiscardPolicy());

	private final String name;

	private volatile @Nullable Thread thread;

	private final EngineBreakdown breakdown;

	Worker(String name, EngineBreakdown breakdown) {
		this.name = name;
		this.breakdown = breakdown;
	}

	private Thread newThread(Runnable task) {
		Thread created = DaemonThreads.thread(task, this.name);
		this.thread = created;
		return created;
	}

	/** Runs a task after the earlier ones, unless the worker was closed. */
	void execute(Runnable task) {
		this.executor.execute(TracingSuppression.task(() -> run(task)));
		wake();
	}

	/**
	 * A task handles the errors of the driver, so any other error has cost the node a
	 * step.
	 */
	private void run(Runnable task) {
		try {
			task.run();
		}
		catch (Error ex) {
			this.breakdown.report(ex);
		}
	}

	/** Wakes the thread if it is parked within a task. */
	void wake() {
		Thread resting = this.thread;
		if (resting != Thread.currentThread()) {
			LockSupport.unpark(resting);
		}
	}

	/**
	 * Returns whether a task is queued or the worker was closed. The thread is woken when
	 * that happens.
	 */
	boolean isNeeded() {
		return !this.executor.getQueue().isEmpty() || this.executor.isShutdown();
	}

	/** Accepts no more tasks, and waits up to a second for the remaining ones. */
	void close() {
		this.executor.shutdown();
		wake();
		try {
			Waits.run(() -> this.executor.awaitTermination(1, TimeUnit.SECONDS));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
