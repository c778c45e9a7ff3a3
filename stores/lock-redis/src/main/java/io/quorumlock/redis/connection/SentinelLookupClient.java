package io.quorumlock.redis.connection;

import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.ValueListOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.pubsub.PubSubEndpoint;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnectionImpl;
import io.lettuce.core.resource.ClientResources;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.redis.script.ServerError;
import io.quorumlock.time.Timers;
import reactor.core.publisher.Mono;

/**
 * A Lettuce client that asks the Sentinels for the primary over ordinary connections.
 * Lettuce's own look-up logs a warning each time that it cannot reach a Sentinel, and its
 * logger would make the engine's thread wait for the log.
 */
public class SentinelLookupClient extends RedisClient {

	private final Timers thread;

	/** Creates a client whose connections run on the given engine's thread. */
	public SentinelLookupClient(ClientResources resources, Timers thread) {
		super(resources, new RedisURI());
		this.thread = thread;
	}

	@Override
	protected <K, V> StatefulRedisPubSubConnectionImpl<K, V> newStatefulRedisPubSubConnection(
			PubSubEndpoint<K, V> endpoint, RedisChannelWriter writer, RedisCodec<K, V> codec, Duration timeout) {
		return new NonBlockingConnection<>(endpoint, writer, codec, timeout);
	}

	@Override
	protected Mono<SocketAddress> getSocketAddress(RedisURI uri) {
		if (uri.getSentinels().isEmpty() || uri.getSentinelMasterId() == null) {
			return super.getSocketAddress(uri);
		}
		return Mono.fromCompletionStage(() -> connectToAny(uri.getSentinels()).thenCompose((open) -> ask(open, uri)))
			.onErrorMap(CompletionException.class, Throwable::getCause)
			.flatMap(super::getSocketAddress);
	}

	/** Connects to the first Sentinel that answers, or fails as the last one does. */
	private CompletionStage<StatefulRedisConnection<String, String>> connectToAny(List<RedisURI> sentinels) {
		// Empty values keep Lettuce from sending CLIENT SETINFO
		RedisURI first = RedisURI.builder(sentinels.get(0)).withLibraryName("").withLibraryVersion("").build();
		CompletionStage<StatefulRedisConnection<String, String>> attempt = connectAsync(StringCodec.UTF8, first)
			.toCompletableFuture();
		return (sentinels.size() == 1) ? attempt
				: attempt.exceptionallyCompose((failure) -> connectToAny(sentinels.subList(1, sentinels.size())));
	}

	/** Asks a Sentinel for the address of the primary, and closes the connection. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private CompletionStage<RedisURI> ask(StatefulRedisConnection<String, String> sentinel, RedisURI uri) {
		CommandArgs<String, String> question = new CommandArgs<>(StringCodec.UTF8).add("get-master-addr-by-name")
			.addValue(uri.getSentinelMasterId());
		CompletableFuture<List<String>> answer = sentinel.async()
			.dispatch(CommandType.SENTINEL, new ValueListOutput<>(StringCodec.UTF8), question)
			.toCompletableFuture()
			.copy();
		Timers.Timer timer = this.thread.schedule(uri.getTimeout().toNanos(),
				() -> answer.completeExceptionally(new RedisCommandTimeoutException()));
		return answer.whenComplete((address, failure) -> {
			timer.cancel();
			sentinel.closeAsync();
		}).thenApply((address) -> {
			if (address.size() != 2) {
				throw new UnfitServerException(Kind.REFUSED, ServerError.UNKNOWN_MASTER);
			}
			return RedisURI.create(address.get(0), Integer.parseInt(address.get(1)));
		});
	}

}
