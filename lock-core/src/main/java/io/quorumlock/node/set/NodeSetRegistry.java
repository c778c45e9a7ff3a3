package io.quorumlock.node.set;

import java.util.concurrent.CompletionStage;

/**
 * The node sets of all instances that share the locks, as kept on one server and reached
 * through one connection. Used on the engine's thread only, on which its stages complete.
 */
public interface NodeSetRegistry {

	/**
	 * Reads the node sets of the other instances.
	 * @param known the identity by which this instance knew the server before, empty if
	 * it did not
	 */
	CompletionStage<RegisteredPeers> peers(String known);

	/** Registers the node set of this instance, then reads those of the others. */
	CompletionStage<RegisteredPeers> register(String identity, PeerNodeSet self);

	/** Removes the node set of this instance, if the connection still works. */
	void withdraw();

	/** Ends the connection. */
	void end(String reason);

}
