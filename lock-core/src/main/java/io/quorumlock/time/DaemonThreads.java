package io.quorumlock.time;

import java.util.concurrent.ThreadFactory;

/**
 * Creates the library's background threads, which do not keep the JVM running.
 */
public final class DaemonThreads {

	private DaemonThreads() {
	}

	/** Creates a thread, but does not start it. */
	public static Thread thread(Runnable task, String name) {
		Thread thread = new Thread(task, name);
		thread.setDaemon(true);
		return thread;
	}

	/**
	 * Creates a thread that does not inherit the thread-local values of the calling
	 * thread, such as its tenant or its user. The thread is not started.
	 */
	public static Thread threadWithoutContext(Runnable task, String name) {
		Thread thread = new Thread(null, task, name, 0, false);
		thread.setDaemon(true);
		return thread;
	}

	/** Returns a factory whose threads all have the given name. */
	public static ThreadFactory named(String name) {
		return (task) -> thread(task, name);
	}

}
