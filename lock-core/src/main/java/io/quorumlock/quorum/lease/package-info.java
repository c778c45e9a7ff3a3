/**
 * This package is internal and may change in any version.
 * <p>
 * Keeps track of the leases that the nodes have granted. Begin with {@code QuorumLease}.
 * <p>
 * From the application down to the store, the classes are:
 * <ul>
 * <li>{@code CallerLease} is what the application holds. It has one fencing token.
 * <li>{@code QuorumLease} is what the nodes have granted. It has a block of tokens, and
 * serves several {@code CallerLease} objects in turn if it is handed off.
 * <li>{@code VoterSet} has the deadline and the timer of all leases that the same nodes
 * have granted.
 * <li>{@code LeaseGroup} has all leases with the same lease time, and their sessions.
 * </ul>
 * <p>
 * The <em>deadline rule</em> makes a lease end on this instance before the nodes can
 * grant the lock to anybody else. It has three parts:
 * <ol>
 * <li>{@code SessionTimes.deadline} computes the deadline of a session on one node. It is
 * the moment before the request to open or renew it was sent, plus the lease time, minus
 * the margin for clock drift. {@code Watchdog} takes that moment, and
 * {@code ClockDrift.marginNanos} gives the margin.</li>
 * <li>{@code LeaseValidity.deadline} computes the deadline of a lease. It is the latest
 * moment at which the sessions on a quorum of the granting nodes are still valid. With a
 * single node, it is the deadline of the one session.</li>
 * <li>{@code QuorumLease.isHeld} compares the deadline with the monotonic clock and the
 * wall clock on every call ({@code Moment.isAhead}), so the answer is right even if the
 * timer is late. A lease whose deadline has passed is lost for good.</li>
 * </ol>
 */
@NullMarked
package io.quorumlock.quorum.lease;

import org.jspecify.annotations.NullMarked;
