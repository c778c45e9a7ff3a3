package io.quorumlock.redis.nodeset;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.set.NodeSetRegistry;
import org.jspecify.annotations.Nullable;

/**
 * The servers of a quorum. Keeps each of them from voting under two names, and this
 * instance from using one with which it and another instance could both win a lock.
 */
public final class RedisServers {

	private final Map<String, String> nodes = new HashMap<>();

	private final Map<String, Boolean> persistent = new ConcurrentHashMap<>();

	private final @Nullable NodeSetGuard guard;

	/** Without a look at the nodes of other instances. */
	public RedisServers() {
		this.guard = null;
	}

	/** Compares the nodes with those of other instances. */
	public RedisServers(NodeSetGuard guard) {
		this.guard = guard;
	}

	/**
	 * Notes that a server is behind a node. Called by any thread.
	 * @throws UnfitServerException if it is behind another node already
	 */
	public synchronized void claim(String run, String node) {
		String other = this.nodes.putIfAbsent(run, node);
		if (other != null && !other.equals(node)) {
			throw new UnfitServerException(NodeProblem.Kind.DUPLICATE, "it is the same server as " + other
					+ ", and a server votes only once; remove one of the two from lock.nodes");
		}
	}

	/**
	 * Compares the nodes with those of other instances before one more is used. Called on
	 * the engine's thread only.
	 * @return completes once the node may be used, or fails with an
	 * {@link UnfitServerException} if it must not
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

	/** A node is no longer connected to its server. Called by any thread. */
	public synchronized void release(String node) {
		this.nodes.values().removeIf(node::equals);
	}

	/**
	 * A node is not used any more, as this instance shuts down. Called on the engine's
	 * thread only.
	 */
	public void leave(String node) {
		release(node);
		if (this.guard != null) {
			this.guard.release(node);
		}
	}

	/** Notes whether a server keeps its data in a restart. */
	public void setPersistent(String node, boolean persistent) {
		this.persistent.put(node, persistent);
	}

	/** The same, as of the last connection. */
	public boolean isPersistent(String node) {
		return this.persistent.getOrDefault(node, false);
	}

}
