package io.quorumlock.redis.connection;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the address for the next attempt to connect, and resolves the credentials
 * beforehand. If Lettuce resolved them, it would log in from a thread other than the
 * connection's thread. The end of the connection might then be noticed before the refusal
 * that explains it. Used on the engine's thread only.
 */
final class LoginResolver {

	/**
	 * Matches the error with which a member of a Redis Cluster redirects to the member
	 * that has the locks.
	 */
	private static final Pattern MOVED = Pattern.compile("MOVED \\d+ (.*):(\\d+)");

	private static final int MAX_REDIRECTIONS = 5;

	private final List<RedisURI> uris;

	private final Duration timeout;

	/** The time limit for an attempt that follows a failed attempt. */
	private final Duration retryTimeout;

	private final Timers thread;

	private final CredentialsLookup credentials;

	private boolean retrying;

	/** The index of the configured URI to try. */
	private int place;

	/**
	 * The address from a redirection or of another node, which takes precedence over the
	 * configured URIs.
	 */
	private @Nullable RedisURI target;

	/** Whether the target is the address of another node. */
	private boolean isBorrowed;

	private int redirections;

	/** The nodes whose addresses have been tried since the node's own address was. */
	private final Set<LoginResolver> borrowed = new HashSet<>();

	/** The index of the Sentinel that is asked first. */
	private int firstSentinel;

	LoginResolver(List<RedisURI> uris, RedisNodeSettings settings, Timers thread) {
		this.uris = uris;
		this.timeout = settings.handshakeTimeout();
		// A slow server needs more time, because connecting takes several round trips.
		// With failover, it is better to give up early and look for the new master
		this.retryTimeout = settings.failover() ? this.timeout
				: Collections.max(List.of(this.timeout, settings.silence()));
		this.thread = thread;
		this.credentials = new CredentialsLookup(this.timeout, thread);
	}

	private RedisURI uri() {
		return (this.target != null) ? this.target : this.uris.get(this.place);
	}

	boolean hasSentinels() {
		return !uri().getSentinels().isEmpty();
	}

	/**
	 * Asks this Sentinel first from now on, because the Sentinels learn of a failover at
	 * different times.
	 */
	void askFirst(int sentinel) {
		this.firstSentinel = sentinel;
	}

	boolean isEncrypted() {
		return uri().isSsl();
	}

	/**
	 * Returns how long the next attempt may take to log in. Its handshake may take as
	 * long again.
	 */
	Duration limit() {
		return this.retrying ? this.retryTimeout : this.timeout;
	}

	void succeeded() {
		this.retrying = false;
		this.redirections = 0;
		this.borrowed.clear();
	}

	/**
	 * Chooses the address of another node, because the last address has led to the server
	 * of that node. If two nodes have exchanged their servers, this one thus finds the
	 * server that is unused, and the other node keeps its connection and its votes.
	 * @return {@code true} if that address can be tried immediately
	 */
	boolean tryAddressOf(LoginResolver other) {
		if (!isSingleServer() || !other.isSingleServer() || !this.borrowed.add(other)) {
			return false;
		}
		this.target = other.uris.get(0);
		this.isBorrowed = true;
		return true;
	}

	/** Returns whether the node is one address, and not Sentinels or several members. */
	boolean isSingleServer() {
		return this.uris.size() == 1 && this.uris.get(0).getSentinels().isEmpty();
	}

	/**
	 * Chooses where to connect after a failure.
	 * @param failure the failure, or {@code null} if the connection simply ended
	 * @return {@code true} if there is another address or login, which can be tried
	 * immediately
	 */
	boolean tryNextTarget(@Nullable Throwable failure) {
		if (failure != null && this.credentials.failed(uri(), ConnectionFailure.problem(failure).kind())) {
			return true;
		}
		Matcher moved = MOVED.matcher(answer(failure));
		if (moved.matches() && ++this.redirections <= MAX_REDIRECTIONS) {
			RedisURI from = uri();
			this.isBorrowed = false;
			// A redirection without a host refers to the host that was asked
			String host = (moved.group(1).length() > 1) ? moved.group(1) : from.getHost();
			this.target = RedisURI.builder(from).withHost(host).withPort(Integer.parseInt(moved.group(2))).build();
			return true;
		}
		this.redirections = 0;
		this.borrowed.clear();
		this.target = null;
		this.place = (this.place + 1) % this.uris.size();
		this.retrying = true;
		return this.place > 0;
	}

	/**
	 * Returns whether a failure says that another member of the Redis Cluster has the
	 * locks.
	 */
	static boolean isMoved(@Nullable Throwable failure) {
		return MOVED.matcher(answer(failure)).matches();
	}

	/** Returns whether a server has answered that it does not accept the login. */
	static boolean isLoggedOut(@Nullable Throwable failure) {
		String answer = answer(failure);
		return answer.startsWith("NOAUTH") || answer.startsWith("WRONGPASS");
	}

	/**
	 * Adds the address to a problem with TLS or with the address of another node, if the
	 * name of the node does not tell it.
	 * @param address where the attempt has led, if that is known
	 */
	NodeProblem locate(NodeProblem problem, @Nullable SocketAddress address) {
		if (this.target != null && this.isBorrowed) {
			return new NodeProblem(problem.kind(), "two nodes have exchanged their servers, and the server that fails "
					+ "is the one at " + this.target.getHost() + ":" + this.target.getPort() + ": " + problem.reason());
		}
		boolean isElsewhere = this.target != null || this.place > 0 || hasSentinels();
		if (problem.kind() != Kind.TLS || !isElsewhere || !(address instanceof InetSocketAddress host)) {
			return problem;
		}
		return new NodeProblem(Kind.TLS,
				"at " + host.getHostString() + ":" + host.getPort()
						+ ((this.target != null) ? ", to which the Redis Cluster has redirected" : "") + ": "
						+ problem.reason());
	}

	private static String answer(@Nullable Throwable failure) {
		Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
		return (cause instanceof RedisCommandExecutionException) ? String.valueOf(cause.getMessage()) : "";
	}

	/**
	 * Resolves the credentials again, and returns the URI with them. The stage completes
	 * on the engine's thread.
	 */
	CompletionStage<RedisURI> prepare() {
		return prepare(uri());
	}

	/** Prepares and clears the node's own address, whichever address is in use. */
	CompletionStage<RedisURI> prepareListed(RedisClient client) {
		RedisURI listed = this.uris.get(0);
		return prepare(listed).thenCompose((prepared) -> clear(listed, prepared, client));
	}

	private CompletionStage<RedisURI> prepare(RedisURI uri) {
		List<CompletableFuture<RedisURI>> sentinels = new ArrayList<>();
		for (RedisURI sentinel : uri.getSentinels()) {
			sentinels.add(this.credentials.resolve(sentinel)
				.thenApply((copy) -> copy.withTimeout(this.timeout).build())
				.toCompletableFuture());
		}
		Collections.rotate(sentinels, -this.firstSentinel);
		CompletionStage<RedisURI.Builder> result = this.credentials.resolve(uri);
		for (CompletableFuture<RedisURI> sentinel : sentinels) {
			result = result.thenCombine(sentinel, RedisURI.Builder::withSentinel);
		}
		return result.thenApply((builder) -> complete(uri, builder));
	}

	/**
	 * Holds a prepared URI back while its {@link GuardedCredentials} must not be sent.
	 */
	CompletionStage<RedisURI> clear(RedisURI prepared, RedisClient client) {
		return clear(uri(), prepared, client);
	}

	private CompletionStage<RedisURI> clear(RedisURI uri, RedisURI prepared, RedisClient client) {
		return (uri.getCredentialsProvider() instanceof GuardedCredentials guarded)
				? this.thread.bring(guarded.clear(prepared, client)) : CompletableFuture.completedFuture(prepared);
	}

	/** Keeps the login of a connection current, if the provider streams its tokens. */
	void renewOn(StatefulRedisPubSubConnection<String, String> connection) {
		LoginRenewal.start(this.credentials.providerOf(uri()), connection, this.thread);
	}

	private RedisURI complete(RedisURI uri, RedisURI.Builder builder) {
		builder.withTimeout(limit());
		// Empty values keep Lettuce from sending CLIENT SETINFO, which the server would
		// log each time that it refuses the command
		builder.withLibraryName("").withLibraryVersion("");
		if (!uri.getSentinels().isEmpty()) {
			builder.withSentinelMasterId(uri.getSentinelMasterId());
		}
		return builder.build();
	}

}
