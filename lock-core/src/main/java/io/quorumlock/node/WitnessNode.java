package io.quorumlock.node;

import org.jspecify.annotations.Nullable;

/**
 * A node that runs a {@link Declaration}, and so can tell the instances whether they use
 * the same servers for the other nodes. Used on the engine's thread only.
 */
public interface WitnessNode extends LeaseNode {

	/**
	 * Returns the process to which this node is connected.
	 * @return {@code null} if there is no connection, or if Sentinels or a Redis Cluster
	 * decide which server is the node
	 */
	@Nullable RedisProcess process();

	/**
	 * Finds out in the background where the node's address leads now, and reconnects if
	 * that is another process. The node ignores calls that follow each other quickly.
	 */
	void lookUpAgain();

	/**
	 * Sets the condition under which the node leaves a server that still works. Any
	 * thread may call this, at most once.
	 */
	void leaveOnlyIf(Departure condition);

	/**
	 * Returns whether the node has found another server behind its address, and stays
	 * with its own for now.
	 */
	boolean isLeftBehind();

	/** The condition for leaving a server that still works. */
	@FunctionalInterface
	interface Departure {

		/**
		 * Returns whether the node may leave its server now.
		 * @param haveOthersMoved whether the address of a further node has moved too
		 */
		boolean isAllowed(boolean haveOthersMoved);

	}

}
