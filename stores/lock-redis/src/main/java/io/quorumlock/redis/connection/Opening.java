package io.quorumlock.redis.connection;

import java.net.SocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.lettuce.core.ConnectionFuture;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * The first part of an attempt to connect, which ends when the server has accepted the
 * login. If the network has dropped one of its packets, it can hang until its timeout, so
 * further tries may run beside the first one. They do not replace it, or a slow server
 * might never be reached. Used on the engine's thread only.
 */
final class Opening {

	private final CompletableFuture<Opened> outcome = new CompletableFuture<>();

	private final LoginResolver login;

	private final RedisClient client;

	private final Timers thread;

	private @Nullable SocketAddress address;

	/** Begins the first try. */
	Opening(LoginResolver login, RedisClient client, Timers thread) {
		this.login = login;
		this.client = client;
		this.thread = thread;
		begin(this.outcome::completeExceptionally);
	}

	/** Returns the first connection of any try, or the failure of the first try. */
	CompletionStage<Opened> outcome() {
		return this.outcome;
	}

	/** Returns where the try that has ended last has led, if that is known. */
	@Nullable SocketAddress address() {
		return this.address;
	}

	/** Begins a further try, unless the outcome is known. */
	void tryBeside() {
		if (!this.outcome.isDone()) {
			begin((failure) -> {
			});
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void begin(Consumer<Throwable> failed) {
		try {
			this.login.prepare()
				.thenCompose((uri) -> this.login.clear(uri, this.client))
				.thenCompose(this::open)
				.whenComplete((opened, failure) -> {
					if (failure != null) {
						failed.accept(failure);
					}
					else if (!this.outcome.complete(opened)) {
						LettuceConnections.close(opened.connection());
					}
				});
		}
		catch (RuntimeException ex) {
			failed.accept(ex);
		}
	}

	private CompletionStage<Opened> open(RedisURI uri) {
		ConnectionFuture<StatefulRedisPubSubConnection<String, String>> future = this.client
			.connectPubSubAsync(StringCodec.UTF8, uri);
		return this.thread.bring(future)
			.whenComplete((connected, failure) -> this.address = future.getRemoteAddress())
			.thenApply((connected) -> new Opened(connected, MappingClient.original(this.client, this.address)));
	}

	/** A new connection, and the address to which it leads, which a Sentinel may name. */
	record Opened(StatefulRedisPubSubConnection<String, String> connection, @Nullable SocketAddress address) {
	}

}
