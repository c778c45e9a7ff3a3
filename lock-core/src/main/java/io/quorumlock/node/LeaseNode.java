package io.quorumlock.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The engine's connection to one node, which each kind of store implements. An
 * implementation never blocks, and sends each batch at most once. As long as a connection
 * lasts, it keeps the batches in the order in which they were submitted.
 */
public interface LeaseNode {

	/**
	 * Returns the name of the node for logs and health details. It contains no
	 * credentials.
	 */
	String name();

	/**
	 * Returns what to call the server, such as "PostgreSQL", if this kind of node
	 * supports several products. Any thread may call this.
	 */
	default Optional<String> product() {
		return Optional.empty();
	}

	/** Returns whether batches can be sent. Any thread may call this. */
	default boolean connected() {
		return true;
	}

	/**
	 * Returns why the node is not connected, if that is known. Any thread may call this.
	 */
	default Optional<NodeProblem> problem() {
		return Optional.empty();
	}

	/**
	 * Returns the ordinary event in which the server loses saved values, such as "a
	 * restart", or empty if there is none. Any thread may call this.
	 */
	default Optional<String> losesValuesIn() {
		return Optional.empty();
	}

	/**
	 * Returns whether this kind of store can lose a grant and keep its session, as Redis
	 * does if a replica takes over unnoticed. The engine then sends
	 * {@link Operation.CheckGrant} once in each lease time. It does not refresh held
	 * names otherwise, so their records must not expire. The result never changes.
	 */
	default boolean mayLoseGrantsUnnoticed() {
		return false;
	}

	/**
	 * Returns whether the server has turned out to give no sign of a failover. Any thread
	 * may call this.
	 */
	default boolean hidesFailovers() {
		return false;
	}

	/**
	 * Returns for how long the store may confirm nothing while it replaces a failed
	 * server by itself, or zero if that is brief. The engine renews often enough that
	 * leases outlast this time, as far as their lease time allows.
	 */
	default Duration longestElection() {
		return Duration.ZERO;
	}

	/**
	 * Returns how many operations may be in flight at once. The number should be high
	 * enough to keep the connection busy, but a renewal has to wait behind all of them.
	 * Further operations wait in the engine, which can still reorder or drop them.
	 */
	default int capacity() {
		return 2048;
	}

	/**
	 * Returns whether batches are answered in the order in which they were submitted. If
	 * so, the engine treats a batch as lost once a later batch has been answered.
	 */
	default boolean answersInOrder() {
		return true;
	}

	/**
	 * Returns whether this connection takes part in the roll call, and so may use a
	 * {@linkplain ProtocolFlag flagged} node. A node that does not know yet returns
	 * {@code true}. The result may change to {@code false}, but never back. Any thread
	 * may call this.
	 */
	default boolean usesRollCall() {
		return false;
	}

	/**
	 * Returns the node's mailbox, if its kind of store may be unable to pass messages.
	 */
	default Optional<Mailbox> mailbox() {
		return Optional.empty();
	}

	/**
	 * Registers a listener that runs for each new connection, and for the current
	 * connection if there is one. The engine calls this method at most once.
	 * @param listener runs on the engine's thread. The batches that it submits are the
	 * first on the connection
	 */
	default void onConnected(Runnable listener) {
	}

	/**
	 * Registers a listener that runs once in each outage, when the first attempt to
	 * reconnect has failed. The engine calls this method at most once.
	 * @param listener runs on the engine's thread
	 */
	default void onReconnectFailed(Runnable listener) {
	}

	/**
	 * Tries a new connection now, beside a connection or an attempt that hangs. The
	 * engine calls this on its thread when a quorum needs the node, which has not
	 * answered for a while.
	 */
	default void tryNewConnection() {
	}

	/**
	 * Tells the node that it is one of several, so that its warnings can say whether
	 * locks still work. Any thread may call this.
	 * @param withoutIt returns a sentence about what the other nodes can do. It is called
	 * on the engine's thread
	 */
	default void joinQuorum(Supplier<String> withoutIt) {
	}

	/**
	 * Returns whether the node is connected, but refuses requests for locks. Any thread
	 * may call this.
	 */
	default boolean refusesRequests() {
		return false;
	}

	/**
	 * Sets the task that the node runs every few seconds while it
	 * {@linkplain #refusesRequests() refuses requests}. Any thread may call this.
	 * @param check sends a status query, so that an idle instance notices the repair. It
	 * is called on the engine's thread
	 */
	default void whileRefusing(Runnable check) {
	}

	/**
	 * Sends a batch. Called on the engine's thread.
	 * @param operations the operations, which the node runs in this order. Operations of
	 * other clients may run in between. An empty list checks whether the node answers
	 * @param result receives the result on the engine's thread, and never from within
	 * this call. It is called at most once, and possibly never
	 */
	void submit(List<Operation> operations, Consumer<BatchResult> result);

	/**
	 * Subscribes to a channel, as soon as the node is connected and again after each
	 * reconnect. Messages that are sent while there is no connection are lost, so they
	 * are only hints. Called on the engine's thread, at most once for each channel.
	 * @param messages receives each message on the engine's thread, and never from within
	 * this call
	 */
	void subscribe(String channel, Consumer<String> messages);

}
