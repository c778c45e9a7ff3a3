package io.quorumlock.node;

import org.jspecify.annotations.Nullable;

/**
 * What a heartbeat changes in the membership data of a node. The store must write both
 * parts together.
 *
 * @param entry the entry of the instance that has sent the heartbeat, or {@code null} if
 * it is removed
 */
public record MembershipChange(MembershipViewRecord record, @Nullable MembershipEntry entry) {
}
