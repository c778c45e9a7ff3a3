package io.quorumlock.test;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.quorumlock.log.Loggers;
import io.quorumlock.time.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * Runs callbacks and listeners on their own threads, as in production. A test can wait
 * for the callbacks and listeners that it has caused, directly or indirectly.
 */
final class TestCallbackExecutor implements AutoCloseable {

	private final ExecutorService callbacks = Executors.newCachedThreadPool(DaemonThreads.named("test-locks-callback"));

	private final ExecutorService events = Executors.newSingleThreadExecutor(DaemonThreads.named("test-locks-events"));

	/**
	 * The action that the current thread works for. Tracking it keeps a test from waiting
	 * for the effects of another test.
	 */
	@SuppressWarnings("ThreadLocalUsage")
	private final ThreadLocal<@Nullable PendingTasks> current = new ThreadLocal<>();

	private final PendingTasks unknown = new PendingTasks();

	/** Returns the executor for callbacks, which run concurrently. */
	Executor callbacks() {
		return (task) -> run(this.callbacks, task);
	}

	/** Returns the executor for listeners, which run one at a time. */
	Executor events() {
		return (task) -> run(this.events, task);
	}

	/** Runs an action, and waits for the callbacks and listeners that it causes. */
	void cause(Runnable action) {
		PendingTasks cause = new PendingTasks();
		as(cause, action);
		cause.await();
	}

	/** Waits for the callbacks and listeners that no action of a test has caused. */
	void settle() {
		this.unknown.await();
	}

	private void run(Executor executor, Runnable task) {
		PendingTasks known = this.current.get();
		PendingTasks cause = (known != null) ? known : this.unknown;
		cause.begin();
		executor.execute(() -> {
			try {
				as(cause, Loggers.direct(task));
			}
			finally {
				cause.end();
			}
		});
	}

	private void as(PendingTasks cause, Runnable action) {
		PendingTasks outer = this.current.get();
		this.current.set(cause);
		try {
			action.run();
		}
		finally {
			if (outer != null) {
				this.current.set(outer);
			}
			else {
				this.current.remove();
			}
		}
	}

	@Override
	public void close() {
		this.callbacks.shutdown();
		this.events.shutdown();
	}

}
