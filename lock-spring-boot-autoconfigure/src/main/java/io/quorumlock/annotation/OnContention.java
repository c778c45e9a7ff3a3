package io.quorumlock.annotation;

/**
 * How a {@link DistributedLock} method ends if another holder keeps the lock.
 */
public enum OnContention {

	/** Throws {@link io.quorumlock.LockNotAcquiredException}. */
	THROW,
	/**
	 * Returns without running: {@code null}, an empty {@link java.util.Optional} or
	 * publisher, or a stage completed with {@code null}. A Kotlin function that would
	 * return {@code null} for a non-null type throws {@link IllegalStateException}.
	 */
	SKIP

}
