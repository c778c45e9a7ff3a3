/**
 * This package is internal and may change in any version.
 * <p>
 * The locking protocol, which is the same for every store. Begin with {@link LockEngine},
 * which is its entrance. {@link EngineAssembly} shows which parts it has.
 * <p>
 * The comments in this package and the packages beside it use these words:
 * <ul>
 * <li>An <em>instance</em> is one running copy of the application.
 * <li>A <em>node</em> is a server that votes on locks. A database or a single Redis is a
 * store with one node.
 * <li>A <em>quorum</em> is the number of nodes that must grant a lock, at least a
 * majority.
 * <li>A <em>name</em> is a lock with at most one key, as a node stores it. A lock with
 * several keys has one name for each key.
 * <li>The <em>highest token</em> of a name is the highest fencing token that a node has
 * granted or reserved for it.
 * <li>A <em>session</em> is an instance's registration on a node. Grants last as long as
 * their session.
 * <li>The <em>engine thread</em> runs the protocol, one task at a time, and never blocks.
 * </ul>
 * <p>
 * A call passes through these packages in this order: {@code queue} lines up the callers
 * of this instance, {@code acquire} collects the votes, and {@code link} talks to the
 * nodes. Then {@code lease} tracks the granted lease, and {@code session} keeps it alive.
 * Beside them, {@code rollcall} ends the quarantine of a restarted node early. Before all
 * of them, {@code order} notices calls that take locks in opposite orders, and
 * {@code readwrite} builds read-write locks from ordinary locks.
 */
@NullMarked
package io.quorumlock.quorum.engine;

import org.jspecify.annotations.NullMarked;
