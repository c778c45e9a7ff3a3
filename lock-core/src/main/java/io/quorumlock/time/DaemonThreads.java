package io.quorumlock.time;

import java.util.concurrent.ThreadFactory;

import io.quorumlock.log.Loggers;

/**
 * Creates the library's background threads, which do not keep the JVM running. They never
 * wait for the lines that the library {@linkplain Loggers logs} on them.
 */
public final class DaemonThreads {

	private static final long LOG_TIMEOUT_MILLIS = 1000;

	private DaemonThreads() {
	}

	/** Creates a thread, but does not start it. */
	public static Thread thread(Runnable task, String name) {
		Thread thread = new Thread(Loggers.queued(task), name);
		thread.setDaemon(true);
		return thread;
	}

	/**
	 * Creates a thread that does not inherit the thread-local values of the calling
	 * thread, such as its tenant or its user. The thread is not started.
	 */
	public static Thread threadWithoutContext(Runnable task, String name) {
		Thread thread = new Thread(null, Loggers.queued(task), name, 0, false);
		thread.setDaemon(true);
		return thread;
	}

	/** Returns a factory whose threads all have the given name. */
	public static ThreadFactory named(String name) {
		return (task) -> thread(task, name);
	}

	/**
	 * Waits for at most a second until the lines that background threads have logged are
	 * written. Call it at shutdown, because the JVM would not wait for them.
	 */
	public static void flushLog() {
		Thread writer = Loggers.finishWriting();
		if (writer != null) {
			try {
				Waits.run(() -> writer.join(LOG_TIMEOUT_MILLIS));
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}
	}

}
