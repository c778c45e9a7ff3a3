package io.quorumlock;

import org.jspecify.annotations.Nullable;

/**
 * An action to run while a lock is held, for languages without checked exceptions, such
 * as Kotlin. Java code uses {@link LockedAction}.
 *
 * @param <T> what it returns
 * @since 0.4.0
 */
@FunctionalInterface
public interface LeaseAction<T extends @Nullable Object> {

	/**
	 * Runs with the lock held.
	 * @param lease the lease, released by the caller afterwards
	 * @return the result
	 * @throws Exception if the action fails
	 */
	T run(Lease lease) throws Exception;

}
