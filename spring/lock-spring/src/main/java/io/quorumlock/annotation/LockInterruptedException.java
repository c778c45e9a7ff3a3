package io.quorumlock.annotation;

import io.quorumlock.LockName;

/**
 * Thrown if a thread is interrupted while it waits for the lock of a
 * {@link DistributedLock} method, or of a block of {@code LockTemplate}. The method or
 * block did not run, and the call holds no lock. The library sets the thread's interrupt
 * flag again before it throws this exception.
 */
public final class LockInterruptedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final LockName lock;

	/**
	 * Creates an exception for an interrupted wait.
	 * @param lock the lock that the method waited for
	 * @param cause the interruption
	 */
	public LockInterruptedException(LockName lock, InterruptedException cause) {
		super("Interrupted while waiting for lock '" + lock + "'; the locked code did not run, and no lock is held. "
				+ "That is normal if the application is shutting down or the task was cancelled. The interrupt flag of "
				+ "the thread is still set", cause);
		this.lock = lock;
	}

	/**
	 * Returns the lock that the call was waiting for.
	 * @return the name of the lock, with its keys
	 */
	public LockName getLock() {
		return this.lock;
	}

}
