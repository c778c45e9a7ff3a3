package io.quorumlock.time;

import org.jspecify.annotations.Nullable;

/**
 * Recognizes the threads that Reactor marks as non-blocking, such as the event loops of
 * WebFlux. Reactor is optional, and without it no thread is marked.
 */
public final class NonBlockingMarker {

	private static final @Nullable Class<?> MARKER = load();

	private NonBlockingMarker() {
	}

	/** Returns whether the calling thread is marked as one that must not block. */
	public static boolean isOnCurrentThread() {
		return MARKER != null && MARKER.isInstance(Thread.currentThread());
	}

	private static @Nullable Class<?> load() {
		try {
			return Class.forName("reactor.core.scheduler.NonBlocking");
		}
		catch (ClassNotFoundException ex) {
			return null;
		}
	}

}
