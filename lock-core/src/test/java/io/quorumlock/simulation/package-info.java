/**
 * A deterministic simulation that runs the production classes on virtual time. Each
 * {@link Fault} names the situations of real servers for which it stands.
 * <p>
 * The following kinds of history are left out, or are not checked for two holders. The
 * guarantees page states the condition of each.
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
 * <li>Clocks drift beyond the bound, a node's clock jumps, or a session expires early
 * (see {@link Fault#isCovered()}). Leases then end too soon on the node.</li>
 * <li>Clients with different guards share a lock, and a node is emptied. The client with
 * the short guard cannot know of the longer lease.</li>
 * <li>A restarted node has kept a guard that is too short, because it was emptied just
 * before, or because its saved data is older than the longest guard. Clients trust a kept
 * guard, so that they do not wait needlessly.</li>
 * <li>One client has a guard of zero and others do not. Zero lets an emptied node vote
 * for everybody.</li>
 * <li>A clock was more than {@code lock.max-clock-skew} ahead on one of several nodes, or
 * on a single one that has also lost its data. What has tokens of that time waits until
 * the clocks have reached them.</li>
 * <li>A holder dies just before a node's clock is set back. Its locks stay taken until
 * the former time.</li>
 * </ul>
 */
@NullMarked
package io.quorumlock.simulation;

import org.jspecify.annotations.NullMarked;
