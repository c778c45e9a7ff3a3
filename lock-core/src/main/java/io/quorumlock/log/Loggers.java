package io.quorumlock.log;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the loggers of the library, which never make one of its background threads wait
 * for the log. An appender blocks if nobody reads its output, and leases would then
 * expire.
 * <p>
 * On a thread that runs a {@linkplain #queued queued} task, a logger hands its lines to
 * the {@link LogQueue}. On any other thread, it writes them as usual. This class is
 * thread-safe.
 */
public final class Loggers {

	/**
	 * The system property with which the library's own tests have every line written at
	 * once, so that they can look at the log as soon as they have seen an effect.
	 */
	private static final String NO_QUEUE = "io.quorumlock.log.no-queue";

	private static final ThreadLocal<@Nullable Boolean> queuing = new ThreadLocal<>();

	private static final LogQueue queue = new LogQueue(LoggerFactory.getLogger(LogQueue.class));

	private Loggers() {
	}

	/** Returns the logger that is named after a class. */
	public static Logger get(Class<?> type) {
		return get(type.getName());
	}

	/** Returns the logger with the given name. */
	public static Logger get(String name) {
		return new QueuingLogger(LoggerFactory.getLogger(name), queue, Loggers::isQueuing);
	}

	/** Returns a task that runs the given one, and does not wait for its log lines. */
	public static Runnable queued(Runnable task) {
		return () -> run(task, true);
	}

	/**
	 * Returns a task that runs the given one, and writes its log lines itself. That suits
	 * the application's work, whose lines must neither be dropped nor change their order.
	 */
	public static Runnable direct(Runnable task) {
		return () -> run(task, false);
	}

	private static void run(Runnable task, boolean queues) {
		Boolean outer;
		try {
			outer = queuing.get();
			queuing.set(queues);
		}
		catch (OutOfMemoryError ex) {
			// The task may be the only worker of an executor, which counts on it to run
			task.run();
			return;
		}
		try {
			task.run();
		}
		finally {
			queuing.set(outer);
		}
	}

	private static boolean isQueuing() {
		return Boolean.TRUE.equals(queuing.get()) && !Boolean.getBoolean(NO_QUEUE);
	}

	/**
	 * Lets the thread that writes the queued lines end as soon as it has written them.
	 * @return the thread, or {@code null} if there is none or the caller must not wait
	 * for the log
	 */
	public static @Nullable Thread finishWriting() {
		Thread writer = queue.finish();
		return isQueuing() ? null : writer;
	}

}
