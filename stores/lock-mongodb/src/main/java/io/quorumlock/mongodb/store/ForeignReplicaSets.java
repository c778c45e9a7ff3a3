package io.quorumlock.mongodb.store;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import com.mongodb.ServerAddress;
import com.mongodb.connection.ClusterSettings;
import com.mongodb.connection.ServerDescription;
import com.mongodb.event.ServerDescriptionChangedEvent;
import com.mongodb.event.ServerListener;
import io.quorumlock.node.NodeProblem;

/**
 * Notes the servers that do not belong to the replica set that the URI names. The driver
 * drops such a server, and then describes it as one that has never answered. Thread-safe.
 */
final class ForeignReplicaSets implements ServerListener {

	/** What each of these servers is instead. */
	private final Map<ServerAddress, String> found = new ConcurrentHashMap<>();

	private final ClusterSettings settings;

	private final Runnable onAll;

	/**
	 * Creates the listener.
	 * @param onAll runs when no server of the URI is left
	 */
	ForeignReplicaSets(ClusterSettings settings, Runnable onAll) {
		this.settings = settings;
		this.onAll = onAll;
	}

	@Override
	public void serverDescriptionChanged(ServerDescriptionChangedEvent event) {
		ServerDescription server = event.getNewDescription();
		String expected = this.settings.getRequiredReplicaSetName();
		String name = server.getSetName();
		if (expected == null || !server.isOk()) {
			return;
		}
		if (name != null && !name.equals(expected)) {
			this.found.put(server.getAddress(), "belongs to '" + name.replaceAll("[^\\w.-]", "?") + "'");
		}
		else if (server.isStandAlone() || server.isShardRouter()) {
			this.found.put(server.getAddress(), server.isStandAlone() ? "is a single server" : "is a router");
		}
		else {
			this.found.remove(server.getAddress());
		}
		if (includesAll()) {
			this.onAll.run();
		}
	}

	/** Returns whether no server of the URI belongs to the replica set. */
	boolean includesAll() {
		return !this.found.isEmpty() && this.found.keySet().containsAll(this.settings.getHosts());
	}

	Optional<NodeProblem> problem() {
		return this.found.entrySet()
			.stream()
			.findFirst()
			.map((each) -> new NodeProblem(NodeProblem.Kind.REFUSED,
					"the URI names the replica set '%s', but the MongoDB server %s %s; correct or remove 'replicaSet'"
						.formatted(this.settings.getRequiredReplicaSetName(), each.getKey(), each.getValue())));
	}

}
