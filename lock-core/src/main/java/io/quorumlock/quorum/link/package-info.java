/**
 * This package is internal and may change in any version.
 * <p>
 * Sends operations to the nodes, and deals with nodes that are slow, overloaded or down.
 * Begin with {@code NodeLink}. Only the engine thread uses its classes, unless a method
 * says otherwise.
 * <p>
 * Each node has one {@code NodeLink}, which is the engine's only way to send it
 * operations. The link collects the operations of one <em>turn</em> of the engine thread
 * into a batch, and submits the batch to the store's {@code LeaseNode}. A batch that has
 * been sent is an <em>exchange</em>. The link delegates to these parts:
 * <ul>
 * <li>{@code LatencyEstimate} computes the node timeout from the observed latency.
 * <li>{@code BatchDeadlines} notices exchanges that are overdue, lost or expired.
 * <li>{@code NodeCondition} judges the node with the next two parts, and keeps
 * statistics.
 * <li>{@code NodeCircuitBreaker} stops requests to a node whose vote other nodes can
 * replace.
 * <li>{@code FailureDetector} probes a silent node, and decides when it counts as down.
 * <li>{@code Backlog} holds the operations for which the node has no room.
 * <li>{@code RetryQueue} repeats actions as soon as the node answers again.
 * </ul>
 * <p>
 * A link treats a late node in one of two ways. If the other nodes form a prompt quorum,
 * the node is <em>replaceable</em>, and waiting for it would only delay callers.
 * Otherwise the node is <em>needed</em>, as a single store is, and giving up on it would
 * fail calls that could still succeed. With a store timeout of zero, no node counts as
 * needed. This gives the following states:
 *
 * <pre>
 * State   Condition                              Requests for votes
 * prompt  answers within the node timeout        are sent
 * slow    is late, and the node is needed        are sent, and callers wait
 * spared  is replaceable, and breaker is open    fail at once
 * down    was silent for the store timeout       fail at once
 * </pre>
 * <p>
 * The link keeps these invariants:
 * <ul>
 * <li>Renewals, releases and the closing of a session are sent in every state.
 * <li>A node that keeps answering earlier requests is not blamed for a late answer,
 * because the request is only waiting in line.
 * <li>Every operation gets an answer, or the reason why there is none. An answer that
 * arrives after the link has given up is still delivered, because it may be a grant.
 * <li>The statistics and the circuit breaker count each exchange once.
 * </ul>
 * <p>
 * When an absent node becomes needed, {@code AbsenceCheck} has it try a new connection.
 * <p>
 * Two further classes decide whether the grant of a node counts. {@code RestartGuard}
 * knows the nodes that may have lost data, and {@code ServerAgreement} those for which
 * another instance uses another server. {@code IntactNodes} knows whose answers lack
 * saved state, and {@code IntactMajority} then asks the others.
 */
@NullMarked
package io.quorumlock.quorum.link;

import org.jspecify.annotations.NullMarked;
