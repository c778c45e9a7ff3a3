package io.quorumlock.internal;

import java.lang.reflect.Method;

import org.jspecify.annotations.Nullable;

/**
 * Marks a request for a lease as the library's own. The library looks after such a lease
 * itself, so nobody is warned that its transactions are not protected. The mark belongs
 * to the thread, so it also passes through a lock manager of the application that
 * delegates to the library's. This class is internal.
 */
public final class LibraryRequest {

	private static final LibraryRequest WITHOUT_METHOD = new LibraryRequest(null);

	private static final ThreadLocal<@Nullable LibraryRequest> CURRENT = new ThreadLocal<>();

	private final @Nullable Method method;

	private LibraryRequest(@Nullable Method method) {
		this.method = method;
	}

	/** Makes a request with the mark, and returns its result. */
	public static <T extends @Nullable Object, E extends Throwable> T run(SharedLease.Work<T, E> request) throws E {
		return run(null, request);
	}

	/**
	 * Makes a request with the mark, and returns its result.
	 * @param method the annotated method for which the lease is requested, if any
	 */
	public static <T extends @Nullable Object, E extends Throwable> T run(@Nullable Method method,
			SharedLease.Work<T, E> request) throws E {
		LibraryRequest outer = CURRENT.get();
		CURRENT.set((method != null) ? new LibraryRequest(method) : WITHOUT_METHOD);
		try {
			return request.run();
		}
		finally {
			CURRENT.set(outer);
		}
	}

	/** Returns whether the library is making a request on this thread. */
	public static boolean isRunning() {
		return CURRENT.get() != null;
	}

	/**
	 * Returns the annotated method for which this thread is making a request, if any. The
	 * stack cannot tell, because the method has not started yet. If the method is
	 * reactive, its caller may not be on the stack either.
	 */
	public static @Nullable Method method() {
		LibraryRequest current = CURRENT.get();
		return (current != null) ? current.method : null;
	}

}
