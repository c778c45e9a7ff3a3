package io.quorumlock.quorum.lease;

/** The failure of a call that reaches a lock manager after it was closed. */
public final class ClosedManagerFailure {

	private ClosedManagerFailure() {
	}

	public static IllegalStateException failure() {
		return new IllegalStateException("The lock manager was closed. If the application is shutting down, stop the "
				+ "executor or the listener that makes this call earlier");
	}

	/** Throws the {@link #failure()}. */
	public static void raise() {
		throw failure();
	}

}
