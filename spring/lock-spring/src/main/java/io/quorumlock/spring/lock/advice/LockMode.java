package io.quorumlock.spring.lock.advice;

/**
 * The values of {@code lock.mode}, which says whether locks are enforced or only
 * observed.
 */
public enum LockMode {

	/** A method runs only with its lock. */
	ENFORCE,
	/**
	 * A method runs even without its lock, and calls that the lock would have blocked are
	 * reported.
	 */
	OBSERVE

}
