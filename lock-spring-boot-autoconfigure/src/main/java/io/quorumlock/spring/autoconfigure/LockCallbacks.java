package io.quorumlock.spring.autoconfigure;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * The threads for callbacks of the application. Wrapped, as a bean of the type
 * {@code Executor} would replace the application's own.
 */
public final class LockCallbacks implements AutoCloseable {

	private static final String THREAD_NAME_PREFIX = "lock-callback-";

	private final Executor executor;

	private final Runnable shutdown;

	private LockCallbacks(Executor executor, Runnable shutdown) {
		this.executor = executor;
		this.shutdown = shutdown;
	}

	static LockCallbacks onPlatformThreads() {
		CustomizableThreadFactory threads = new CustomizableThreadFactory(THREAD_NAME_PREFIX);
		threads.setDaemon(true);
		ExecutorService executor = Executors.newCachedThreadPool(threads);
		return new LockCallbacks(executor, executor::shutdown);
	}

	static LockCallbacks onVirtualThreads() {
		SimpleAsyncTaskExecutor executor = new SimpleAsyncTaskExecutor(THREAD_NAME_PREFIX);
		executor.setVirtualThreads(true);
		return new LockCallbacks(executor, executor::close);
	}

	/** The executor, for tasks that may block. */
	public Executor executor() {
		return this.executor;
	}

	@Override
	public void close() {
		this.shutdown.run();
	}

}
