package io.quorumlock.node;

import org.jspecify.annotations.Nullable;

/**
 * What a beat leaves on a node. The store must write both parts together.
 *
 * @param entry the entry of the beating instance, or {@code null} if it is removed
 */
public record MembershipChange(MembershipViewRecord record, @Nullable MembershipEntry entry) {
}
