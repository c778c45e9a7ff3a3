package io.quorumlock.redis.client;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandInterruptedException;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.connection.AddressCacheCheck;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.redis.RedisAddress;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.connection.LettuceLeaseNode;
import io.quorumlock.redis.connection.MappingClient.Mapping;
import io.quorumlock.redis.connection.ShardedNode;
import io.quorumlock.redis.registry.ServerIdentityTracker;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.Timers;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * The connections to all Redis servers of the store, and the one thread that serves them.
 * {@link RedisLocks} builds a lock manager on top of them. This class is thread-safe.
 */
public final class RedisNodes implements AutoCloseable {

	private static final long SHUTDOWN_MILLIS = 100;

	private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(2);

	private final LockEventLoop loop;

	private final List<RedisClient> clients = new ArrayList<>();

	private final List<LettuceLeaseNode> connections = new ArrayList<>();

	private final List<LeaseNode> nodes = new ArrayList<>();

	private final AtomicBoolean closed = new AtomicBoolean();

	private final NodeSetGuard guard;

	private RedisNodes(NodeSetGuardSettings guard, LockEventLoop loop) {
		this.loop = loop;
		this.guard = new NodeSetGuard(guard, timers());
	}

	/**
	 * Connects to the servers, and returns after one attempt for each. A server that did
	 * not answer is tried again in the background.
	 */
	public static RedisNodes connect(List<RedisAddress> addresses, RedisNodeSettings settings,
			NodeSetGuardSettings guard) {
		return connect(addresses, settings, guard, null);
	}

	/** Connects in the same way, and translates every address if a mapping is given. */
	public static RedisNodes connect(List<RedisAddress> addresses, RedisNodeSettings settings,
			NodeSetGuardSettings guard, @Nullable Mapping mapping) {
		AddressCacheCheck.checkThisJvm(hosts(addresses));
		RedisNodes result = new RedisNodes(guard, newLoop(settings));
		try {
			ServerIdentityTracker servers = new ServerIdentityTracker(result.guard);
			addresses.forEach((address) -> result.add(address, settings, servers, mapping));
			result.start(settings.handshakeTimeout());
			return result;
		}
		catch (RuntimeException ex) {
			result.close();
			throw ex;
		}
	}

	/**
	 * Creates the event loop on a thread that ends afterwards. While Lettuce initializes
	 * its classes, Netty leaves a thread-local value behind. On the thread that deploys a
	 * WAR, that value would keep the WAR's class loader. Removing it is no alternative,
	 * because the application's own Netty may use it too.
	 */
	private static LockEventLoop newLoop(RedisNodeSettings settings) {
		try {
			return Waits.join(CompletableFuture.supplyAsync(
					() -> new LockEventLoop(InetAddress::getByName, settings.handshakeTimeout()),
					(task) -> DaemonThreads.thread(task, "lock-start").start()));
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof Error error) {
				throw error;
			}
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

	private static List<String> hosts(List<RedisAddress> addresses) {
		return addresses.stream()
			.flatMap((address) -> address.uris().stream())
			.flatMap((uri) -> Stream.concat(Stream.of(uri), uri.getSentinels().stream()))
			.map(RedisURI::getHost)
			.filter(Objects::nonNull)
			.toList();
	}

	private void add(RedisAddress address, RedisNodeSettings settings, ServerIdentityTracker servers,
			@Nullable Mapping mapping) {
		if (mayChange(address) && !settings.failover()) {
			throw new IllegalArgumentException("The address '" + address.name()
					+ "' must be an independent Redis server, as a failover may silently lose grants; accept that with "
					+ "RedisNodeSettings.withFailover");
		}
		RedisClient client = NodeOptions.client(address, settings, this.loop, mapping);
		this.clients.add(client);
		List<LettuceLeaseNode> parts = new ArrayList<>();
		for (int i = 0; i < settings.parts(); i++) {
			// All parts are on the same cluster, so only the first part registers with
			// the guard
			parts.add(new LettuceLeaseNode((i > 0) ? address.name() + "#" + i : address.name(), address.uris(),
					LeaseScript.key(i), client, settings, (i > 0) ? new ServerIdentityTracker() : servers, timers()));
		}
		this.guard.list(address.name(), address.name());
		this.connections.addAll(parts);
		this.nodes.add((parts.size() > 1) ? new ShardedNode(address.name(), List.copyOf(parts)) : parts.get(0));
	}

	private void start(Duration handshakeTimeout) {
		if (this.connections.size() == this.nodes.size()) {
			this.connections.forEach((node) -> node.introduce(this.connections));
		}
		CompletableFuture<?>[] attempts = this.connections.stream()
			.map((node) -> node.start().toCompletableFuture())
			.toArray(CompletableFuture<?>[]::new);
		// Waits a little longer than an attempt, whose own timeout reports the reason
		Duration timeout = handshakeTimeout.plus(handshakeTimeout.dividedBy(4));
		Waits.atMost(timeout, CompletableFuture.allOf(attempts));
	}

	/** Returns the nodes, in the order of their addresses. */
	public List<LeaseNode> all() {
		return List.copyOf(this.nodes);
	}

	/**
	 * Returns the guard of these nodes. Any other nodes in the same quorum must share it.
	 */
	public NodeSetGuard guard() {
		return this.guard;
	}

	/**
	 * Returns timers that run on the thread on which the nodes answer. A task that blocks
	 * this thread delays every renewal.
	 */
	public Timers timers() {
		return this.loop.timers();
	}

	/**
	 * Closes all connections, and ends their thread. Close the lock manager that uses
	 * them before calling this method.
	 */
	@Override
	public void close() {
		if (this.closed.compareAndSet(false, true)) {
			this.connections.forEach(LettuceLeaseNode::close);
			this.clients.forEach(RedisNodes::shutDown);
			this.loop.close();
		}
	}

	private static void shutDown(RedisClient client) {
		try {
			Waits.get(client.shutdownAsync(0, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS), SHUTDOWN_LIMIT);
		}
		catch (TimeoutException ex) {
			// The event loop is blocked or has ended, and closing it is the next step
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new RedisCommandInterruptedException(ex);
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : new RedisException(ex.getCause());
		}
	}

	/**
	 * Returns whether each connection may reach a different server. That is the case for
	 * Sentinels, which are asked for the current master, and for several members of a
	 * Redis Cluster.
	 */
	private static boolean mayChange(RedisAddress address) {
		return address.uris().size() > 1 || !address.uris().get(0).getSentinels().isEmpty();
	}

}
