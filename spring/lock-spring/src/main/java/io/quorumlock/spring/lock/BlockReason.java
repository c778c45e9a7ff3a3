package io.quorumlock.spring.lock;

/**
 * The reason why a lock would have blocked a call.
 */
public enum BlockReason {

	/**
	 * Another caller held the lock, so the call would have waited, or the method would
	 * not have run.
	 */
	CONTENDED,
	/** The store was unavailable. */
	UNAVAILABLE,
	/** The lease was lost while the method ran. */
	LOST,
	/**
	 * The call could not ask for the lock at all. For example, its key was illegal, it
	 * broke {@code lock.policy}, or it was made inside a transaction with
	 * {@code lock.transaction=refuse}.
	 */
	REFUSED

}
