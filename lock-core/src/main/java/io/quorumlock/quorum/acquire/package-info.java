/**
 * This package is internal and may change in any version.
 * <p>
 * Asks the nodes for a lease. Begin with {@code Attempt}.
 * <p>
 * The work has three levels:
 * <ul>
 * <li>An {@code Acquisition} lasts from the request until the grant or the refusal. It
 * decides whether and when to try again.
 * <li>An {@code Attempt} is one try, with a lease number of its own. A failed attempt
 * releases the grants that it has collected.
 * <li>A <em>voting round</em> asks every node once, with one proposed token.
 * {@code MajorityVote} collects the answers. An attempt needs another voting round if its
 * token was too low or a node did not know the session.
 * </ul>
 * <p>
 * After each vote, {@code MajorityVote.verdict} says how the attempt stands:
 * <ul>
 * <li>{@code WON}: A quorum has granted the lock, and the caller gets the lease. If the
 * quorum includes a node that has lost data, a {@code TokenCheck} comes first.</li>
 * <li>{@code OPEN}: The attempt waits for more answers.</li>
 * <li>{@code REPEAT}: The attempt asks again with a higher token or a new session, for
 * four voting rounds at most.</li>
 * <li>{@code CONTENDED}: Another lease holds the lock. A {@code QueuedAttempt} stays in
 * the queues of the nodes, and counts a node's "granted" message
 * ({@code NodeMessageDispatcher}) as its vote. It also asks again from time to time, in
 * case the message is lost, and releases a minority of grants without losing its place. A
 * plain {@code Attempt} releases its grants, and the {@code Acquisition} pauses or
 * refuses the call.</li>
 * <li>{@code SLOW}: The {@code Acquisition} waits for the overdue answers until the wait
 * time is over, or for the store timeout if the call has no wait time.</li>
 * <li>{@code UNAVAILABLE}: The attempt releases its grants, and the {@code Acquisition}
 * tries again while there is time left.</li>
 * </ul>
 * <p>
 * An acquisition has no field for its state. It is always waiting for one of these
 * things, until it is over:
 *
 * <pre>
 * State        Entered by         Waits for
 * voting       votingRoundBegins  the answers of the nodes
 * in line      waitInLine         a node's message, or the time to ask again
 * slow store   awaitSlowNodes     overdue answers, or the answer timeout
 * token check  awaitIntactNodes   the answers of the nodes that are in sync
 * backing off  retryOrRefuse      the time for the next attempt
 * reserving    reserve            each key of the lock, one after another
 * over         finish             nothing
 * </pre>
 * <p>
 * The nodes order waiters by token, so that all of them pick the same one. Tokens usually
 * come from the clock, and then show who came first. Two rules keep the order fair when a
 * highest token is ahead of the clock, as it is after a roll call has ended a quarantine
 * early. Both only choose proposals. The nodes alone ensure that tokens rise.
 * <ul>
 * <li>{@code MajorityVote} leaves out a node whose highest token is far above what a
 * quorum needs. The floor of a minority thus raises no tokens while the other nodes vote.
 * <li>A waiter whose clock is below the highest token proposes a token at some distance
 * above it. The highest token rises with each grant, so later waiters land further back,
 * and each waiter's turn comes. Chance varies the distance, because waiters with equal
 * tokens would always be served in the same order. The distance is at most half the round
 * trip in microseconds. Tokens therefore rise more slowly than the clock, which catches
 * up, and they stay below the floor of a later incarnation.
 * </ul>
 * <p>
 * The query classes of this package only read from the nodes.
 */
@NullMarked
package io.quorumlock.quorum.acquire;

import org.jspecify.annotations.NullMarked;
