package io.quorumlock.spring.time;

import java.util.concurrent.Executor;

import io.quorumlock.time.CallbackPool;

import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * The threads that run the application's callbacks, which may block. The executor is
 * wrapped in this record because a bean of type {@code Executor} would keep Spring Boot
 * from creating the application's task executor.
 */
public record CallbackThreads(Executor executor, Runnable onClose) implements AutoCloseable {

	private static final String THREAD_NAME_PREFIX = "lock-callback-";

	public static CallbackThreads onPlatformThreads() {
		CustomizableThreadFactory threads = new CustomizableThreadFactory(THREAD_NAME_PREFIX);
		threads.setDaemon(true);
		CallbackPool executor = new CallbackPool(threads);
		return new CallbackThreads(executor, executor::shutdown);
	}

	public static CallbackThreads onVirtualThreads() {
		SimpleAsyncTaskExecutor executor = new SimpleAsyncTaskExecutor(THREAD_NAME_PREFIX);
		executor.setVirtualThreads(true);
		return new CallbackThreads(executor, executor::close);
	}

	@Override
	public void close() {
		this.onClose.run();
	}

}
