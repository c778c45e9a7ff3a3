package io.quorumlock.node.set;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * An instance that has registered in the store, and has not withdrawn its entry.
 *
 * @param id the instance id
 * @param version the version of the library, such as {@code 0.5}, or {@code null} if the
 * entry does not tell
 * @param age how long ago the instance has last renewed its entry
 * @param silent whether the instance should have renewed its entry by now. It was then
 * killed, is frozen, or cannot reach the store
 * @param nodeSet the nodes that the instance uses, and its quorum
 */
public record RegisteredInstance(String id, @Nullable String version, Duration age, boolean silent,
		PeerNodeSet nodeSet) {
}
