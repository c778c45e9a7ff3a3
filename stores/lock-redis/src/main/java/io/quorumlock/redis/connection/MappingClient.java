package io.quorumlock.redis.connection;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.resource.ClientResources;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A Lettuce client that translates each address before it connects. Lettuce's own
 * {@code SocketAddressResolver} cannot do that here, because it may block and would run
 * on the engine's thread.
 */
public final class MappingClient extends SentinelLookupClient {

	private final Map<SocketAddress, SocketAddress> originals = new ConcurrentHashMap<>();

	private final Mapping mapping;

	private final Duration timeout;

	private final Timers thread;

	public MappingClient(ClientResources resources, Mapping mapping, Duration timeout, Timers thread) {
		super(resources, thread);
		this.mapping = mapping;
		this.timeout = timeout;
		this.thread = thread;
	}

	@Override
	protected Mono<SocketAddress> getSocketAddress(RedisURI uri) {
		return super.getSocketAddress(uri).flatMap((address) -> (address instanceof InetSocketAddress host)
				? Mono.fromCompletionStage(map(host)) : Mono.just(address));
	}

	private CompletionStage<SocketAddress> map(InetSocketAddress address) {
		CompletableFuture<SocketAddress> answer = this.thread.bring(this.mapping.map(address)).toCompletableFuture();
		Timers.Timer timer = this.thread.schedule(this.timeout.toNanos(), () -> answer.completeExceptionally(
				new UnfitServerException(Kind.UNREACHABLE, "the application's SocketAddressResolver took too long")));
		return answer.whenComplete((mapped, failure) -> {
			timer.cancel();
			if (mapped != null) {
				this.originals.put(mapped, address);
			}
		});
	}

	/** Returns the address of a connection as a Sentinel would name it. */
	static @Nullable SocketAddress original(RedisClient client, @Nullable SocketAddress address) {
		return (address != null && client instanceof MappingClient mapped)
				? mapped.originals.getOrDefault(address, address) : address;
	}

	/** Translates an address without blocking. */
	@FunctionalInterface
	public interface Mapping {

		CompletionStage<SocketAddress> map(InetSocketAddress address);

	}

}
