package io.quorumlock;

/**
 * Determines which applications compete for a lock.
 * <p>
 * A global lock and an application's lock are different locks, even if they have the same
 * name and key. Applications that share global locks need the same store and the same
 * {@code lock.restart-guard}.
 */
public enum LockScope {

	/**
	 * Only the instances of this application compete, which are those with the same
	 * namespace.
	 */
	APPLICATION,
	/** All applications that use the same store compete, whatever their namespace. */
	GLOBAL

}
