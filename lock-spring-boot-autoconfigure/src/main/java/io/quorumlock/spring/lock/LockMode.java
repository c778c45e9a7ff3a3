package io.quorumlock.spring.lock;

/** Whether locks block the methods that ask for them. */
public enum LockMode {

	/** A method runs only with its lock. */
	ENFORCE,
	/**
	 * A method runs even without its lock, and calls that the lock would have blocked are
	 * reported.
	 */
	OBSERVE

}
