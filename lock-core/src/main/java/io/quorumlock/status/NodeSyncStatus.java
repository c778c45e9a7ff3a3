package io.quorumlock.status;

/**
 * Whether a node of a Redis quorum has been given the saved state, and grants the same
 * locks as the other nodes.
 *
 * @param detail why the node is not in sync, or an empty string
 */
public record NodeSyncStatus(boolean inSync, String detail) {
}
