package io.quorumlock.internal;

import org.jspecify.annotations.Nullable;

/**
 * Marks a request for a lease as the library's own. The library looks after such a lease
 * itself, so nobody is warned that its transactions are not protected. The mark belongs
 * to the thread, so it also passes through a lock manager of the application that
 * delegates to the library's. This class is internal.
 */
public final class LibraryRequest {

	private static final ThreadLocal<Boolean> RUNNING = ThreadLocal.withInitial(() -> false);

	private LibraryRequest() {
	}

	/** Makes a request with the mark, and returns its result. */
	public static <T extends @Nullable Object, E extends Throwable> T run(SharedLease.Work<T, E> request) throws E {
		Boolean outer = RUNNING.get();
		RUNNING.set(true);
		try {
			return request.run();
		}
		finally {
			RUNNING.set(outer);
		}
	}

	/** Returns whether the library is making a request on this thread. */
	public static boolean isRunning() {
		return RUNNING.get();
	}

}
