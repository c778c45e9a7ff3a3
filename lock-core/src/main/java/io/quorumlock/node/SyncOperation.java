package io.quorumlock.node;

import java.util.List;

/**
 * An operation with which an instance copies the saved state between the nodes of a
 * quorum. None of them needs a session or a lock, and a node in quarantine runs them too.
 * Only Redis offers them, so their rules are in {@code sync-rules.lua} and not in
 * {@link NodeRules}.
 */
public sealed interface SyncOperation extends Operation {

	/** Reads the sync record of a namespace. The answer is {@link Answer.SyncStatus}. */
	record ReadRecord(String namespace) implements SyncOperation {
	}

	/**
	 * Replaces the sync record of a namespace. The answer is {@link Answer.Ok}.
	 *
	 * @param text the record, which the node does not interpret, or an empty string to
	 * remove it
	 */
	record WriteRecord(String namespace, String text) implements SyncOperation {
	}

	/**
	 * Claims the copying of a namespace. The answer is {@link Answer.Ok}, or
	 * {@link Answer.NotOwner} while the claim of another instance lasts. A claim only
	 * saves work, because instances may safely copy side by side.
	 *
	 * @param id identifies the claiming instance
	 * @param millis how long the claim lasts, or zero to give it up
	 */
	record Claim(String namespace, String id, long millis) implements SyncOperation {
	}

	/**
	 * Reads one page of the saved state of a namespace and of the global locks. The
	 * answer is {@link Answer.StatePage}. Whatever exists from the first page to the last
	 * is on at least one of them.
	 *
	 * @param cursor {@link Operation.ListHeld#BEGINNING}, or the cursor that the previous
	 * page returned
	 */
	record Scan(String namespace, String cursor) implements SyncOperation {
	}

	/**
	 * Reads saved values by their {@linkplain SavedState#values() ids}. The answer is an
	 * {@link Answer.StatePage} with those that exist.
	 */
	record Fetch(List<String> ids) implements SyncOperation {
	}

	/**
	 * Adds state to what the node has. No token falls, and no value replaces one with the
	 * same or a higher token and revision. The answer is {@link Answer.Ok}.
	 *
	 * @param nodeMillis the time on this node's clock from which the remaining lives of
	 * the values count, so that a request that arrives late does not prolong them
	 */
	record Merge(SavedState state, long nodeMillis) implements SyncOperation {
	}

}
