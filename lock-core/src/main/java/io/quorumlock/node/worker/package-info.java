/**
 * This package is internal and may change in any version.
 * <p>
 * The base of the nodes whose drivers block, such as those for databases, MongoDB and
 * etcd. Begin with {@code WorkerNode}.
 * <h2>Design of {@code WorkerNode}</h2>
 * <p>
 * The node accepts batches of operations from the engine, runs them on a single
 * connection, and hands the answers back. One connection is enough because the batches
 * that arrive during a request share the next request. It also keeps the operations on
 * one name in order. A store only has to implement {@link WorkerConnection}.
 * <p>
 * <b>Threads.</b> The engine's thread changes the status, schedules reconnects and
 * receives all results. The {@code Worker} opens the connection and sends its requests.
 * Between requests, the worker runs the engine's tasks inline, which saves two thread
 * wake-ups. A store that sends messages receives them on the thread of a
 * {@link MessageLoop}.
 * <p>
 * <b>States.</b> A node is connecting, connected, disconnected or closed. It counts as
 * connected only after the store has been checked and the guard, which looks for
 * instances with a conflicting store, has accepted it. A failure that makes the
 * connection useless disconnects the node, which then reconnects in the background with
 * growing pauses.
 * <p>
 * <b>Invariants.</b> The engine never waits for the store. Until the node is closed, each
 * batch gets exactly one result: answered, not sent (it had no effect), or unanswered (it
 * may have had an effect).
 */
@NullMarked
package io.quorumlock.node.worker;

import org.jspecify.annotations.NullMarked;
