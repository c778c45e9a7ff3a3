package io.quorumlock.benchmark.library;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;

/**
 * The floor: {@code SET NX PX} to all nodes at once and a compare-and-delete to all
 * nodes, each complete with the reply of a majority. No fencing token, no renewal, no
 * deadline, no waiting.
 */
final class RawClient implements LockClient {

	private static final String DELETE = """
			if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0""";

	private static final SetArgs IF_FREE = SetArgs.Builder.nx().px(30_000);

	private final RedisClient client = RedisClient.create();

	private final List<RedisAsyncCommands<String, String>> nodes;

	private final String script;

	private final AtomicLong owners = new AtomicLong();

	RawClient(List<String> uris) {
		this.nodes = uris.stream()
			.map((uri) -> this.client.connect(RedisURI.create(uri)))
			.map(StatefulRedisConnection::async)
			.toList();
		this.nodes.forEach((node) -> node.scriptLoad(DELETE).toCompletableFuture().join());
		this.script = this.nodes.get(0).digest(DELETE);
	}

	@Override
	public Runnable acquire(String name) {
		String owner = Long.toString(this.owners.incrementAndGet());
		awaitMajority((node) -> node.set(name, owner, IF_FREE).thenApply("OK"::equals));
		return () -> awaitMajority(
				(node) -> node.<Long>evalsha(this.script, ScriptOutputType.INTEGER, new String[] { name }, owner)
					.thenApply((deleted) -> deleted == 1));
	}

	private void awaitMajority(Function<RedisAsyncCommands<String, String>, CompletionStage<Boolean>> command) {
		CompletableFuture<Void> majority = new CompletableFuture<>();
		AtomicInteger missing = new AtomicInteger(this.nodes.size() / 2 + 1);
		this.nodes.forEach((node) -> command.apply(node).thenAccept((agrees) -> {
			if (agrees && missing.decrementAndGet() == 0) {
				majority.complete(null);
			}
		}));
		majority.orTimeout(10, TimeUnit.SECONDS).join();
	}

	@Override
	public void close() {
		this.client.shutdown();
	}

}
