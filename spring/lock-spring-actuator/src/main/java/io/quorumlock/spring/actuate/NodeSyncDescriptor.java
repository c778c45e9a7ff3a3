package io.quorumlock.spring.actuate;

import java.util.Map;
import java.util.TreeMap;

import io.quorumlock.QuorumHealth;
import io.quorumlock.status.NodeSyncStatus;
import org.jspecify.annotations.Nullable;

/**
 * Whether a node of a Redis quorum has the saved state.
 *
 * @param syncDetail why a node that is up is not in sync
 */
public record NodeSyncDescriptor(boolean inSync, @Nullable String syncDetail) {

	/**
	 * Describes the nodes by their names. Only a node that has just answered can be in
	 * sync, because any other may have lost its data since.
	 * @param status what the engine knew after the health check
	 */
	public static Map<String, NodeSyncDescriptor> of(QuorumHealth health, Map<String, NodeSyncStatus> status) {
		Map<String, NodeSyncDescriptor> nodes = new TreeMap<>();
		status.forEach((name, found) -> {
			boolean isUp = health.nodes().stream().anyMatch((node) -> node.up() && node.node().equals(name));
			nodes.put(name,
					new NodeSyncDescriptor(isUp && found.inSync(), (isUp && !found.inSync()) ? found.detail() : null));
		});
		return nodes;
	}

}
