package io.quorumlock.quorum.order;

import java.lang.reflect.Method;

import org.jspecify.annotations.Nullable;

/**
 * Tells the check for which annotated method this thread requests a lock, until it is
 * closed. The stack cannot tell, because the method has not started yet. If the method is
 * reactive, its caller may not be on the stack either.
 */
public final class CallingMethod implements AutoCloseable {

	private static final ThreadLocal<@Nullable Method> CURRENT = new ThreadLocal<>();

	private final @Nullable Method outer = CURRENT.get();

	/** Names the method until this object is closed, which must be on the same thread. */
	public CallingMethod(@Nullable Method method) {
		CURRENT.set(method);
	}

	static @Nullable Method current() {
		return CURRENT.get();
	}

	@Override
	public void close() {
		CURRENT.set(this.outer);
	}

}
