package io.quorumlock;

/**
 * Says whether a lock is a plain lock or a read-write lock, and which side of a
 * read-write lock a call needs. A lock name is used either with {@link #PLAIN}, or with
 * {@link #SHARED} and {@link #EXCLUSIVE}, but never in both ways.
 * <p>
 * A read-write lock works on every store, and with every return type of a locked method:
 * <ul>
 * <li>Readers and writers take turns. When a writer has ended, the waiting readers enter
 * together, before the next writer. Only a few writers of the same instance may go first.
 * If a waiting writer gives up, the readers behind it go on within half a second.
 * <li>The first reader of an instance takes one round trip to the store. Readers that
 * overlap with it take none, as long as one of them begins at least every 250 ms. With
 * {@code retain}, such readers need not overlap. A writer takes three round trips with 34
 * grants.
 * <li>A crash delays the other side for one lease time at most. That includes a writer
 * that crashes while it waits, because it already keeps new readers out.
 * <li>Each reader has a lease of its own. A reader that exceeds its {@code maxHold} does
 * not end the other readers.
 * <li>A nested call for the same key shares the outer lease, if that lease is exclusive
 * or if both calls are shared. A reader cannot upgrade: its exclusive call throws an
 * {@code IllegalStateException} at once. That includes a transaction that still keeps the
 * lock of an earlier shared call.
 * <li>There is no downgrade. A writer that calls {@link LockManager#acquire} for the
 * shared side of its own lock waits for itself, until its wait time ends.
 * </ul>
 * <p>
 * A read-write lock has these limits:
 * <ul>
 * <li>It has at most one key, no permits and no {@code @Scheduled} method. A reader has
 * neither {@code minHold} nor checkpoints.
 * <li>At most 32 instances can read one key at the same time, each with any number of
 * readers. The readers of a further instance wait until one of the 32 has no reader of
 * that key left, so they starve if those 32 read all the time. Their
 * {@link LockNotAcquiredException} names this limit. An instance counts once for each
 * lease time that its readers use.
 * <li>Each instance reads under one of 32 reader slots, and two instances that have never
 * read one key at the same time may both choose the same slot. If both wait for a writer,
 * one of them then has to wait for the next writer too. If one of them freezes in a
 * transaction, the fenced transactions of the other wait for it.
 * <li>At most 16 writers of an instance ask the store at the same time, not counting
 * those that hold a lock or wait for its holders. Further writers wait for their turn,
 * and get a {@link QuorumUnavailableException} that names this limit if their wait time
 * ends first.
 * <li>The store remembers each key that a writer has used as 34 locks. An SQL database or
 * Redis keeps them for a minute or two, and MongoDB or etcd for two hours by default. A
 * fenced transaction also leaves 33 rows for a week. Take that into account if writers
 * use very many different keys.
 * <li>A reader must not wait for another thread that needs the same lock, even as a
 * reader. If a writer arrives in between, all three wait until a wait time ends. The same
 * applies to a reader that calls {@link LockManager#acquire} for its own lock again,
 * because that method is not reentrant.
 * <li>If annotations use a name both for a plain lock and for a read-write lock, the
 * application fails to start, and the {@link LockManager} refuses a request of the other
 * kind. The library cannot check that across instances.
 * </ul>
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
