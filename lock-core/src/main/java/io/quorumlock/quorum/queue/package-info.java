/**
 * This package is internal and may change in any version.
 * <p>
 * Queues the callers of this instance that ask for the same lock, so that the store sees
 * one request for all of them.
 * <p>
 * Begin with {@code LockQueues}, the entry point. It sends a caller to the
 * {@code LockQueue} of an ordinary lock, or to the {@code PermitQueue} of a lock with
 * several permits.
 * <p>
 * A {@code LockQueue} saves round trips in two ways:
 * <ul>
 * <li>In a <em>hand-off</em>, the next caller takes over the lease of the caller that has
 * just released the lock. The nodes are not asked. The next caller gets the next fencing
 * token from the block of tokens that the nodes reserved with the lease.
 * <li>If nobody waits and the request has a retain time, the lease is <em>retained</em>.
 * It stays on the nodes for that time, so that a later caller can get it by a hand-off.
 * </ul>
 * <p>
 * Both would starve other instances if nothing limited them. The nodes therefore send the
 * holder a message when another instance waits, and the lease is then <em>contended</em>.
 * A contended lease is not retained, and it is handed off only within the small budget of
 * the {@code HandOverPolicy}. If messages do not arrive, the queue cannot know whether
 * another instance waits. It then releases the lease after a short <em>turn</em> in any
 * case.
 * <p>
 * A {@code PermitQueue} retains no leases, and hands off only within that small budget.
 * Each of its permits is an ordinary lock on the nodes, and is in one of four states for
 * this instance:
 *
 * <pre>
 * State    Meaning                                   Next state
 * IDLE     not held or requested by this instance    TRYING or WAITING
 * TRYING   requested without a wait time             HELD or IDLE
 * WAITING  requested, in the queues of the nodes     HELD or IDLE
 * HELD     held by a caller of this instance         HELD (hand-off) or IDLE
 * </pre>
 */
@NullMarked
package io.quorumlock.quorum.queue;

import org.jspecify.annotations.NullMarked;
