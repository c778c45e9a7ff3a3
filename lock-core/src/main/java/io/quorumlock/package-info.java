/**
 * The core API for distributed locks. Begin with {@link LockManager}, which acquires a
 * lock and returns a {@link Lease}. A {@link LeaseRequest} says what to lock and how long
 * to wait, and a {@link LockException} reports that a lock could not be acquired or was
 * lost.
 * <p>
 * The documentation of this package uses these words:
 * <ul>
 * <li>An <em>instance</em> is one running copy of the application. Other instances know
 * it by its instance id ({@code lock.instance-id}).</li>
 * <li>The <em>store</em> is where the locks are kept: the database, one Redis, or several
 * Redis servers together.</li>
 * <li>A <em>node</em> is one server of the store, never an instance of the application. A
 * single database or Redis is a store with one node.</li>
 * <li>The <em>quorum</em> is the majority of nodes that must agree to grant a lock.</li>
 * <li>A <em>quarantine</em> is the time in which a node that may have lost data grants no
 * new locks, so that the locks that it granted earlier can expire.</li>
 * </ul>
 */
@NullMarked
package io.quorumlock;

import org.jspecify.annotations.NullMarked;
