package io.quorumlock.node;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The connection to one voting node. Implementations send a batch at most once, keep the
 * order of the batches submitted while a connection lasts, and never block.
 */
public interface LeaseNode {

	/** The name of this node for logs and health, without credentials. */
	String name();

	/** Whether batches can be sent. From any thread. */
	default boolean connected() {
		return true;
	}

	/** What keeps the node from being connected, if that is known. From any thread. */
	default Optional<NodeProblem> problem() {
		return Optional.empty();
	}

	/**
	 * What ordinary event makes the server lose saved texts, such as "a restart". From
	 * any thread.
	 */
	default Optional<String> losesTextsIn() {
		return Optional.empty();
	}

	/**
	 * How many operations may be under way at once. It should keep the connection busy,
	 * but a renewal has to wait for all of them. Further operations wait in the engine,
	 * which can still reorder or drop them.
	 */
	default int capacity() {
		return 2048;
	}

	/**
	 * Whether batches are answered in the order in which they were submitted. If so, a
	 * batch counts as lost once a later one has been answered.
	 */
	default boolean answersInOrder() {
		return true;
	}

	/**
	 * Registers a listener for each new connection, and for the present one. Called at
	 * most once.
	 * @param listener run on the engine's thread; batches that it submits go first
	 */
	default void onConnected(Runnable listener) {
	}

	/**
	 * Sends a batch. Called on the engine's thread.
	 * @param operations what to do, in this order, other clients' in between or not; may
	 * be empty, to check whether the node answers
	 * @param result called on the engine's thread, at most once and never from within
	 * this call; an answer may also never come
	 */
	void submit(List<Operation> operations, Consumer<BatchResult> result);

	/**
	 * Subscribes to a channel, now or when the node is connected, and again after each
	 * reconnect. Messages are hints: those sent while there is no connection are lost.
	 * Called on the engine's thread, at most once for a channel.
	 * @param messages takes each message on the engine's thread, never from within this
	 * call
	 */
	void subscribe(String channel, Consumer<String> messages);

}
