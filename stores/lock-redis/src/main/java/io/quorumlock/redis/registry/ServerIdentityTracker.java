package io.quorumlock.redis.registry;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.RedisProcess;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.set.NodeSetRegistry;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.SyncableNode;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which Redis server is behind each node of a quorum. It keeps one server from
 * voting twice under different names. Through the {@link NodeSetGuard}, it also keeps
 * this instance from using a server with which it and another instance could both acquire
 * a lock.
 */
public final class ServerIdentityTracker {

	/** The name of the node that is connected to each server, by the server's run id. */
	private final Map<String, String> nodes = new HashMap<>();

	/** The node whose server each node has found in its latest attempt to connect. */
	private final Map<String, String> duplicates = new HashMap<>();

	/** The nodes whose servers belong to a Redis Cluster. */
	private final Set<String> clustered = ConcurrentHashMap.newKeySet();

	private final Map<String, Boolean> persistent = new ConcurrentHashMap<>();

	/** The nodes whose servers hide a failover from scripts. */
	private final Set<String> hiding = ConcurrentHashMap.newKeySet();

	private final Set<List<String>> risks = ConcurrentHashMap.newKeySet();

	private final @Nullable NodeSetGuard guard;

	/**
	 * Creates an instance that does not compare its nodes with those of other instances.
	 */
	public ServerIdentityTracker() {
		this.guard = null;
	}

	/** Creates an instance that compares its nodes with those of other instances. */
	public ServerIdentityTracker(NodeSetGuard guard) {
		this.guard = guard;
	}

	/**
	 * Returns the key under which the instances of the namespace register on each server,
	 * or an empty string if this instance does not register.
	 */
	public String membersKey() {
		return (this.guard != null) ? ScriptNodeSetRegistry.PEERS_KEY + this.guard.member().namespace() : "";
	}

	/**
	 * Records that a node is connected to the server with the given run id. Any thread
	 * may call this.
	 * @throws UnfitServerException if another node is already connected to that server
	 */
	public synchronized void claim(String run, String node) {
		String other = this.nodes.putIfAbsent(run, node);
		if (other != null && !other.equals(node)) {
			this.duplicates.put(node, other);
			if (this.clustered.contains(node)) {
				throw new UnfitServerException(NodeProblem.Kind.DUPLICATE,
						"it belongs to the same Redis Cluster as " + other + ", and a cluster votes only once; list "
								+ "independent servers in lock.nodes, or list only one member of the cluster");
			}
			throw new UnfitServerException(NodeProblem.Kind.DUPLICATE,
					"it is the same server as " + other
							+ ", and a server votes only once; unless DNS is only out of date, "
							+ "remove one of the two from lock.nodes");
		}
	}

	/**
	 * Returns the node because of which the last {@link #claim} of a node has failed, or
	 * {@code null}. Each failure is returned once.
	 */
	public synchronized @Nullable String takeDuplicate(String node) {
		return this.duplicates.remove(node);
	}

	/**
	 * Returns the process behind a node that is in use. Called on the engine's thread
	 * only.
	 * @return {@code null} if the server belongs to a Redis Cluster, or if this instance
	 * does not compare its nodes with those of other instances
	 */
	public @Nullable RedisProcess process(String node, String run) {
		String identity = (this.guard != null && !this.clustered.contains(node)) ? this.guard.identityOf(node) : "";
		return identity.isEmpty() ? null : new RedisProcess(identity, run);
	}

	/**
	 * Checks for conflicts with other instances before a node is used. Called on the
	 * engine's thread only.
	 * @return a stage that completes when the node may be used, or fails with an
	 * {@link UnfitServerException} if it must not be used
	 */
	public CompletionStage<Void> use(String node, String run, ServerConnection connection) {
		NodeSetGuard guard = this.guard;
		if (guard == null) {
			return CompletableFuture.completedFuture(null);
		}
		NodeSetRegistry registry = new ScriptNodeSetRegistry(connection, run, guard.member());
		connection.onEnd(() -> guard.lost(node, registry));
		return guard.use(node, registry);
	}

	/** See {@link SyncableNode#watchNodeSets}. */
	public void watchNodeSets(BiConsumer<PeerNodeSet, List<PeerNodeSet>> listener) {
		if (this.guard != null) {
			this.guard.watch(listener);
		}
	}

	/**
	 * Asks a server whether an instance of a version before 1.0 is registered there.
	 * Called on the engine's thread only.
	 * @return a stage that completes with {@code false} if the server cannot tell
	 */
	public CompletionStage<Boolean> hasEarlierVersions(String run, ServerConnection connection) {
		NodeSetGuard guard = this.guard;
		if (guard == null) {
			return CompletableFuture.completedFuture(false);
		}
		return new ScriptNodeSetRegistry(connection, run, guard.member()).members()
			.thenApply((members) -> members.keySet().stream().anyMatch(RegisteredLockManager::isBeforeVersion1))
			.exceptionally((failure) -> false);
	}

	/**
	 * Records that a node is no longer connected to its server. Any thread may call this.
	 */
	public synchronized void release(String node) {
		this.nodes.values().removeIf(node::equals);
	}

	/**
	 * Stops using a node, because this instance is shutting down. Called on the engine's
	 * thread only.
	 */
	public void leave(String node) {
		release(node);
		if (this.guard != null) {
			this.guard.release(node);
		}
	}

	/** Records whether the server of a node belongs to a Redis Cluster. */
	public void setClustered(String node, boolean isMember) {
		if (isMember) {
			this.clustered.add(node);
		}
		else {
			this.clustered.remove(node);
		}
	}

	/** Records whether the server of a node keeps its data across a restart. */
	public void setPersistent(String node, boolean persistent) {
		this.persistent.put(node, persistent);
	}

	/**
	 * Returns whether the server of a node keeps its data across a restart, as of the
	 * last connection.
	 */
	public boolean isPersistent(String node) {
		return this.persistent.getOrDefault(node, false);
	}

	/**
	 * Records a risky setting of the server of a node, which each connection finds again.
	 * @return whether it was not known before
	 */
	public boolean addRisk(String node, String risk) {
		return this.risks.add(List.of(node, risk));
	}

	/**
	 * Records whether the server of a node hides a failover from scripts.
	 * @return whether it does, and that was not known before
	 */
	public boolean setHidesFailovers(String node, boolean hides) {
		if (!hides) {
			this.hiding.remove(node);
		}
		return hides && this.hiding.add(node);
	}

	/**
	 * Returns whether the server of a node hides a failover, as of the last connection.
	 */
	public boolean hidesFailovers(String node) {
		return this.hiding.contains(node);
	}

}
