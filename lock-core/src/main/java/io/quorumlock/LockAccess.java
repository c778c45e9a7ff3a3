package io.quorumlock;

/**
 * Says whether a lock is a plain lock or a read-write lock, and which side of a
 * read-write lock a call needs. A lock name is used either with {@link #PLAIN}, or with
 * {@link #SHARED} and {@link #EXCLUSIVE}, but never in both ways.
 *
 * @since 0.5.0
 */
public enum LockAccess {

	/** An ordinary lock, which has no readers. This is the default. */
	PLAIN,

	/**
	 * The read side of a read-write lock. Any number of calls hold it at the same time,
	 * as long as no call holds the write side or waits for it.
	 */
	SHARED,

	/**
	 * The write side of a read-write lock. The call waits until all readers have ended,
	 * and then holds the lock alone.
	 */
	EXCLUSIVE

}
