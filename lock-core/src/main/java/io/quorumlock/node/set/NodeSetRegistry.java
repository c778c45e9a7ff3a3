package io.quorumlock.node.set;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Access to the node sets that instances have registered on one server, through one
 * connection. Used on the engine's thread only, on which the returned stages also
 * complete.
 */
public interface NodeSetRegistry {

	/**
	 * Reads the node sets of the other instances.
	 * @param known the identity by which this instance knew the server before, or an
	 * empty string
	 */
	CompletionStage<RegisteredPeers> peers(String known);

	/**
	 * Registers the node set of this instance, and then reads the sets of the other
	 * instances.
	 */
	CompletionStage<RegisteredPeers> register(String identity, PeerNodeSet self);

	/**
	 * Reads the entry of each instance that keeps its locks on this server, by the ids of
	 * the {@linkplain RegisteredLockManager members}.
	 */
	CompletionStage<Map<String, RegistryEntry>> members();

	/** Removes the node set of this instance, if the connection still works. */
	void withdraw();

	/** Ends the connection later on if its address has moved to another server. */
	default void lookUpAgain() {
	}

	/** Ends the connection, because the server must not be used. */
	void end(String reason);

	/**
	 * Says how a server whose data is a copy gets an identity of its own, if the user can
	 * do that. The text continues a sentence.
	 */
	default Optional<String> remedyForCopy() {
		return Optional.empty();
	}

}
