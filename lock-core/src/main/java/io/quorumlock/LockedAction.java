package io.quorumlock;

import org.jspecify.annotations.Nullable;

/**
 * An action to run while a lock is held.
 *
 * @param <T> what it returns
 * @param <E> what it throws
 */
@FunctionalInterface
public interface LockedAction<T extends @Nullable Object, E extends Exception> extends LeaseAction<T> {

	/**
	 * Runs with the lock held.
	 * @param lease the lease, released by the caller afterwards
	 * @return the result
	 * @throws E if the action fails
	 */
	@Override
	T run(Lease lease) throws E;

}
