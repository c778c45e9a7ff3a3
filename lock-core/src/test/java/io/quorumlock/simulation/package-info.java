/**
 * A deterministic simulation that runs the production classes on virtual time. Each
 * {@link Fault} names the situations of real servers for which it stands.
 * <p>
 * A check is suspended only where the guarantees page states a limit, and a comment at
 * that place names the section. {@link Conditions} knows when a lock may have two holders
 * or a caller may have to wait. {@link ForgottenTokens} and {@link CheckpointRegister}
 * know what a loss of data has taken. The following kinds of history are left out, and
 * the page states the condition of each.
 * <ul>
 * <li>A replica is promoted, or the address moves, while the former server still serves
 * somebody, as in an orderly failover by Sentinel, or if the address leads back to a
 * primary that was never told of the new one. A simulated node is one server, and two of
 * them can grant the same lock.</li>
 * <li>The address moves to an empty server that has been running for a while. An instance
 * that never saw the former server cannot notice that. What Redis does in this case and
 * the one before lies in its connections and its script, which the simulation does not
 * run. {@code ChangeOfServerTests} covers both on real servers.</li>
 * <li>Single rows or keys are deleted, two databases of a Redis server are swapped and
 * swapped back, a copy takes the name of the original, or a virtual machine is set back
 * with its memory. No store can notice that.</li>
 * <li>A node is restarted with saved data that is older than the longest guard. Clients
 * trust a kept guard, so that they do not wait needlessly.</li>
 * <li>One client has a guard of zero and others do not. Zero lets an emptied node vote
 * for everybody.</li>
 * <li>A clock was more than {@code lock.max-clock-skew} ahead on one of several nodes, or
 * on a single one that has also lost its data. What has tokens of that time waits until
 * the clocks have reached them.</li>
 * <li>A holder dies just before a node's clock is set back by minutes or hours. Its locks
 * stay taken until the former time.</li>
 * </ul>
 */
@NullMarked
package io.quorumlock.simulation;

import org.jspecify.annotations.NullMarked;
