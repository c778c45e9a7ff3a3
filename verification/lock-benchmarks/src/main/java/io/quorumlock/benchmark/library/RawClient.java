package io.quorumlock.benchmark.library;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;

import org.springframework.util.function.ThrowingSupplier;

/**
 * The least that a lock on Redis needs. It sends {@code SET NX PX} to all nodes at once,
 * and waits for a majority. A script compares and deletes the key. There is no fencing
 * token, no renewal, no deadline and no waiting for a taken lock.
 */
final class RawClient implements LockClient {

	private static final String DELETE = """
			if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0""";

	private static final SetArgs IF_FREE = SetArgs.Builder.nx().px(30_000);

	private final RedisClient client = RedisClient.create();

	private final List<RedisAsyncCommands<String, String>> nodes;

	private final String script;

	private final AtomicLong owners = new AtomicLong();

	private final boolean awaitsRelease;

	RawClient(List<String> uris, boolean awaitsRelease) {
		this.awaitsRelease = awaitsRelease;
		// The commands for a dead node would otherwise pile up
		this.client.setOptions(ClientOptions.builder()
			.disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)
			.timeoutOptions(TimeoutOptions.builder().timeoutCommands(false).build())
			.build());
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
		if (this.awaitsRelease) {
			return () -> awaitMajority((node) -> delete(node, name, owner).thenApply((deleted) -> deleted == 1));
		}
		return () -> this.nodes.forEach((node) -> delete(node, name, owner));
	}

	private CompletionStage<Long> delete(RedisAsyncCommands<String, String> node, String name, String owner) {
		return node.evalsha(this.script, ScriptOutputType.INTEGER, new String[] { name }, owner);
	}

	/** Sets no timer, whose thread would have to be woken for each lock. */
	private void awaitMajority(Function<RedisAsyncCommands<String, String>, CompletionStage<Boolean>> command) {
		CompletableFuture<Boolean> majority = new CompletableFuture<>();
		AtomicInteger missing = new AtomicInteger(this.nodes.size() / 2 + 1);
		this.nodes.forEach((node) -> command.apply(node).thenAccept((agrees) -> {
			if (agrees && missing.decrementAndGet() == 0) {
				majority.complete(true);
			}
		}));
		ThrowingSupplier.of(() -> majority.get(10, TimeUnit.SECONDS)).get();
	}

	@Override
	public void close() {
		this.client.shutdown();
	}

}
