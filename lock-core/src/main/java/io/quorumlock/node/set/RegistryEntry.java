package io.quorumlock.node.set;

import java.time.Duration;

/**
 * The entry of an instance in a {@link NodeSetRegistry}.
 *
 * @param nodeSet the nodes and the quorum that the instance has registered
 * @param remaining for how long the entry still counts
 */
public record RegistryEntry(PeerNodeSet nodeSet, Duration remaining) {
}
