package io.quorumlock.time;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@link Timers} for an engine without an event loop. Its tasks run one at a time and in
 * order, on the thread {@code lock-watchdog} or on one that stands in for it.
 */
public final class EngineLoop implements Timers, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(EngineLoop.class);

	/** After so many, the watchdog looks at its timers, and a stand-in at its work. */
	private static final int TASKS_IN_A_ROW = 256;

	private final ScheduledThreadPoolExecutor watchdog = new ScheduledThreadPoolExecutor(1, (task) -> {
		Thread thread = new Thread(task, "lock-watchdog");
		thread.setDaemon(true);
		return thread;
	});

	private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

	/** Who holds it is the engine's thread. */
	private final ReentrantLock turn = new ReentrantLock();

	private final AtomicBoolean watchdogCalled = new AtomicBoolean();

	private volatile @Nullable Thread standIn;

	private boolean lastRestWasShort;

	public EngineLoop() {
		this.watchdog.setRemoveOnCancelPolicy(true);
		this.watchdog.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
	}

	@Override
	public void execute(Runnable task) {
		if (this.watchdog.isShutdown()) {
			throw new RejectedExecutionException("The engine was closed");
		}
		this.tasks.add(task);
		if (!inThread()) {
			wake();
		}
	}

	@Override
	public Timer schedule(long delayNanos, Runnable task) {
		// It may be cancelled between its time and its turn
		AtomicBoolean cancelled = new AtomicBoolean();
		try {
			Future<?> due = this.watchdog.schedule(() -> {
				this.tasks.add(() -> {
					if (!cancelled.get()) {
						task.run();
					}
				});
				takeTurn();
			}, delayNanos, TimeUnit.NANOSECONDS);
			return () -> {
				cancelled.set(true);
				due.cancel(false);
			};
		}
		catch (RejectedExecutionException ex) {
			// One of the last tasks of an engine that ends: no timer fires any more
			return () -> {
			};
		}
	}

	@Override
	public boolean inThread() {
		return this.turn.isHeldByCurrentThread();
	}

	@Override
	public void standIn(Runnable task, LongSupplier spareNanos) {
		this.standIn = Thread.currentThread();
		this.tasks.add(task);
		long spare;
		while ((spare = spareNanos.getAsLong()) > 0 && !Thread.interrupted()) {
			if (this.tasks.isEmpty()) {
				rest(spare);
			}
			else if (this.turn.isLocked()) {
				// Waiting for the turn would keep this thread from its own work
				LockSupport.parkNanos(this, spare);
			}
			else {
				takeTurn();
			}
		}
		this.standIn = null;
		wakeIfTasksAreLeft();
	}

	/** Stays awake for callers that work in a loop, as to wake a thread takes as long. */
	@SuppressWarnings("ThreadPriorityCheck")
	private void rest(long longest) {
		long begun = System.nanoTime();
		long awake = (this.lastRestWasShort || longest <= SHORT_REST_NANOS) ? Math.min(longest, SHORT_REST_NANOS) : 0;
		while (this.tasks.isEmpty() && System.nanoTime() - begun < awake) {
			Thread.yield();
		}
		if (this.tasks.isEmpty()) {
			LockSupport.parkNanos(this, longest - awake);
		}
		this.lastRestWasShort = System.nanoTime() - begun < SHORT_REST_NANOS;
	}

	private void takeTurn() {
		this.watchdogCalled.set(false);
		this.turn.lock();
		try {
			Runnable task;
			for (int i = 0; i < TASKS_IN_A_ROW && (task = this.tasks.poll()) != null; i++) {
				run(task);
			}
		}
		finally {
			this.turn.unlock();
		}
		wakeIfTasksAreLeft();
	}

	private void run(Runnable task) {
		try {
			task.run();
		}
		catch (Throwable ex) {
			boolean cameTooLate = ex instanceof RejectedExecutionException && this.watchdog.isShutdown();
			if (!cameTooLate) {
				logger.error("A task of the lock engine failed", ex);
			}
		}
	}

	private void wakeIfTasksAreLeft() {
		if (!this.tasks.isEmpty()) {
			wake();
		}
	}

	private void wake() {
		Thread idle = this.standIn;
		if (idle != null) {
			LockSupport.unpark(idle);
		}
		else if (this.watchdogCalled.compareAndSet(false, true)) {
			try {
				this.watchdog.execute(this::takeTurn);
			}
			catch (RejectedExecutionException ex) {
				// These tasks were accepted before the end
				takeTurn();
			}
		}
	}

	/** Ends the thread after the tasks that are due. */
	@Override
	public void close() {
		this.watchdog.shutdown();
	}

}
