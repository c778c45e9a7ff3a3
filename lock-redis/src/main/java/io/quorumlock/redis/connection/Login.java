package io.quorumlock.redis.connection;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.security.auth.login.CredentialException;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisURI;
import io.lettuce.core.StaticCredentialsProvider;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Knows where the server is, and resolves the credentials before connecting. Lettuce
 * would resolve them, and log in, on another thread than that of the connection: the
 * connection might then be seen to end before the refusal that explains it. Used on the
 * engine's thread only.
 */
final class Login {

	/** How a member of a Redis Cluster names the one that has the locks. */
	private static final Pattern MOVED = Pattern.compile("MOVED \\d+ (.*):(\\d+)");

	private static final int MAX_REDIRECTIONS = 5;

	private final List<RedisURI> uris;

	private final Duration timeout;

	/** The limit after an attempt has failed. */
	private final Duration retryTimeout;

	private final Timers thread;

	private boolean retrying;

	private int place;

	private @Nullable RedisURI target;

	private int redirections;

	Login(List<RedisURI> uris, RedisNodeSettings settings, Timers thread) {
		this.uris = uris;
		this.timeout = settings.handshakeTimeout();
		// A slow server needs more time, as connecting takes several round trips. If
		// another server may take over, it is better to look for that one soon
		this.retryTimeout = settings.failover() ? this.timeout
				: Collections.max(List.of(this.timeout, settings.silence()));
		this.thread = thread;
	}

	private RedisURI uri() {
		return (this.target != null) ? this.target : this.uris.get(this.place);
	}

	boolean isEncrypted() {
		return uri().isSsl();
	}

	/** How long the next attempt may take to log in, and again for its handshake. */
	Duration limit() {
		return this.retrying ? this.retryTimeout : this.timeout;
	}

	void succeeded() {
		this.retrying = false;
		this.redirections = 0;
	}

	/**
	 * Chooses where to connect after a failure.
	 * @param failure the failure, {@code null} if the connection ended by itself
	 * @return {@code true} if it is another place, which can be tried at once
	 */
	boolean tryNextTarget(@Nullable Throwable failure) {
		Matcher moved = MOVED.matcher(answer(failure));
		if (moved.matches() && ++this.redirections <= MAX_REDIRECTIONS) {
			RedisURI from = uri();
			// A member that does not know its own name means the one that was asked
			String host = (moved.group(1).length() > 1) ? moved.group(1) : from.getHost();
			this.target = RedisURI.builder(from).withHost(host).withPort(Integer.parseInt(moved.group(2))).build();
			return true;
		}
		this.redirections = 0;
		this.target = null;
		this.place = (this.place + 1) % this.uris.size();
		this.retrying = true;
		return this.place > 0;
	}

	/** Whether a server of a Redis Cluster does not have the locks any more. */
	static boolean isMoved(@Nullable Throwable failure) {
		return MOVED.matcher(answer(failure)).matches();
	}

	private static String answer(@Nullable Throwable failure) {
		Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
		return (cause instanceof RedisCommandExecutionException) ? String.valueOf(cause.getMessage()) : "";
	}

	/** The URI with credentials that are resolved anew, on the engine's thread. */
	CompletionStage<RedisURI> prepare() {
		RedisURI uri = uri();
		CompletableFuture<@Nullable RedisCredentials> found = uri.getCredentialsProvider()
			.resolveCredentials()
			.toFuture();
		Timers.Timer timeout = this.thread.schedule(this.timeout.toNanos(), () -> found
			.completeExceptionally(new CredentialException("no credentials: the provider took too long")));
		return this.thread.bring(found)
			.whenComplete((credentials, failure) -> timeout.cancel())
			.thenApply((credentials) -> with(uri, credentials));
	}

	private RedisURI with(RedisURI uri, @Nullable RedisCredentials credentials) {
		StaticCredentialsProvider known = (credentials != null) ? new StaticCredentialsProvider(credentials)
				: new StaticCredentialsProvider(null, null);
		RedisURI.Builder builder = RedisURI.builder(uri).withAuthentication(known).withTimeout(limit());
		// Or the client would send CLIENT SETINFO, and each refusal of it is logged by
		// the server
		builder.withLibraryName("").withLibraryVersion("");
		if (!uri.getSentinels().isEmpty()) {
			builder.withSentinelMasterId(uri.getSentinelMasterId());
			for (RedisURI sentinel : uri.getSentinels()) {
				builder.withSentinel(RedisURI.builder(sentinel).withTimeout(this.timeout).build());
			}
		}
		return builder.build();
	}

}
