/**
 * This package is internal and may change in any version.
 * <p>
 * The protocol between the lock engine and one node, and the rules by which a node
 * answers. Begin with {@code LeaseNode}. A <em>node</em> is one server of the store: a
 * database or a Redis server. The engine sends batches of {@link Operation} through a
 * {@link LeaseNode}, and receives one {@link Answer} for each operation.
 * <p>
 * A node stores three kinds of records:
 * <ul>
 * <li>A {@link SessionRecord} registers an instance, and expires unless it is renewed.
 * Every grant belongs to a session and counts only while that session is alive. One
 * renewal therefore keeps all locks of a session.</li>
 * <li>A {@link NameRecord} has the state of one lock: its owner, the queue of waiting
 * leases, saved values, and the <em>highest token</em> that was granted or reserved.</li>
 * <li>The {@link Incarnation} says since when the node is known to have lost no data. An
 * {@link IncarnationMarker} lets the node detect that it may have lost data.</li>
 * </ul>
 * <p>
 * For the roll call, it also stores one {@link MembershipViewRecord}, a
 * {@link MembershipEntry} for each instance, and the {@link NodeMetadata}.
 * {@link MembershipRules} and {@link StatusRules} have their rules.
 * <p>
 * {@link NodeRules} maintains these invariants on each node:
 * <ul>
 * <li>A name has at most one owner. The owner is replaced only if it releases the name,
 * its session ends, or it has named the new owner as its successor.</li>
 * <li>A new grant has a token above the highest token of the name. The instance proposes
 * the token, so that all nodes of a quorum can grant the same token in one round
 * trip.</li>
 * <li>A node that may have lost data is <em>quarantined</em>. It makes no new grants
 * until every lease that it may have forgotten has expired or has been registered again.
 * Afterwards, it requires tokens above the time at which a whole quarantine ends.</li>
 * <li>No session outlives the incarnation in which it was opened.</li>
 * <li>A session acquires only on the latest connection that it has used, so a delayed
 * request from an earlier connection cannot create a grant that nobody releases.</li>
 * </ul>
 * <p>
 * {@link Operation.Regrant} is the exception to the rules on tokens and quarantine,
 * because it only restores a grant that a quorum already backs. Nodes never talk to each
 * other; the engine counts their answers.
 */
@NullMarked
package io.quorumlock.node;

import org.jspecify.annotations.NullMarked;
