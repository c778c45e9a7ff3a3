package io.quorumlock.node.worker;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegisteredPeers;
import io.quorumlock.node.set.RegistryEntry;
import org.jspecify.annotations.Nullable;

/**
 * The connection on which a {@link WorkerNode} runs its operations. Its methods may
 * block. Only the node's worker calls them, except for {@link #abort()}.
 */
public interface WorkerConnection {

	/**
	 * Returns whether the connection can be used. If not, the node replaces it at once.
	 */
	boolean isAlive() throws Exception;

	/**
	 * Returns whether the connection can be used for requests. It may find that out by
	 * answering requests that can be repeated.
	 */
	default boolean isAlive(List<PendingOperation> requests) throws Exception {
		return isAlive();
	}

	/**
	 * Answers the requests that are open. Requests for the same name run in their order.
	 * @throws Exception if the connection is of no more use; some of the operations may
	 * have had an effect
	 */
	void run(List<PendingOperation> requests) throws Exception;

	/**
	 * Reads the node sets of the other instances.
	 * @param identity the identity that the store gets if it has none
	 * @param own the node set to register first, or {@code null} to register nothing
	 * @throws io.quorumlock.node.set.BlockedRegistryException if the request would hold
	 * up lock operations, and the connection remains usable
	 */
	RegisteredPeers meet(RegisteredLockManager self, String identity, @Nullable PeerNodeSet own) throws Exception;

	/**
	 * Reads the entry of each instance that keeps its locks in this store, by the ids of
	 * the members in the namespace of the given member.
	 * @return nothing if the store refuses the query, but the connection still works
	 */
	Optional<Map<String, RegistryEntry>> members(RegisteredLockManager self) throws Exception;

	/** Removes the registration of an instance. */
	void withdraw(RegisteredLockManager self) throws Exception;

	/**
	 * Removes what is no longer needed from one page of names.
	 * @param after where the page begins, or an empty string for the first page
	 */
	Purged purge(String after) throws Exception;

	/**
	 * Takes over the pass through the names, unless another instance has claimed it. See
	 * {@link StoreCleanup}.
	 * @param claim how long the other instances stay away
	 * @return where the pass goes on, which is an empty string if the last pass was
	 * completed; or nothing if another instance has the claim
	 */
	Optional<String> claimBookmark(Duration claim) throws Exception;

	/**
	 * Stores where the pass goes on, and prolongs the claim.
	 * @param next where the next page begins, or an empty string after the last page
	 */
	void moveBookmark(String next, Duration claim) throws Exception;

	void close();

	/** Ends the connection, even during a request. Any thread may call this method. */
	void abort();

	/**
	 * The result of cleaning up one page.
	 *
	 * @param next where the next page begins, or an empty string after the last page
	 * @param hadMany whether many names on the page were unused
	 */
	record Purged(String next, boolean hadMany) {
	}

}
