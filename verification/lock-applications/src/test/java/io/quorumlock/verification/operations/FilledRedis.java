package io.quorumlock.verification.operations;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.testkit.RedisServer;

/** A {@link FilledStore} in one Redis server. */
final class FilledRedis implements FilledStore {

	private static final String HASH = "lock:{0}:v1";

	private static final int CHUNK = 1000;

	private final RedisServer server = RedisServer.start();

	private final RedisClient client = RedisClient.create(this.server.uri());

	private final RedisCommands<String, String> redis = this.client.connect().sync();

	private int unused;

	FilledRedis() {
		this.server.letVoteWithRollCall();
	}

	@Override
	public QuorumLockManager connect() {
		return RedisLocks.builder().nodes(this.server.uri()).namespace(NAMESPACE).connect();
	}

	@Override
	public void addItems(int from, int to) {
		add("t:item/" + ITEMS, from, to, "1 1 " + KEPT_UNTIL + " " + TEXT);
	}

	@Override
	public void addUnused(int count) {
		this.unused = count;
		add("n:" + UNUSED, 0, count, "1");
	}

	private void add(String prefix, int from, int to, String value) {
		for (int first = from; first < to; first += CHUNK) {
			Map<String, String> fields = IntStream.range(first, Math.min(to, first + CHUNK))
				.boxed()
				.collect(Collectors.toMap((i) -> prefix + (100_000_000 + i), (i) -> value));
			this.redis.hset(HASH, fields);
		}
	}

	@Override
	public long countUnused() {
		long count = 0;
		for (int first = 0; first < this.unused; first += CHUNK) {
			String[] fields = IntStream.range(first, Math.min(this.unused, first + CHUNK))
				.mapToObj((i) -> "n:" + UNUSED + (100_000_000 + i))
				.toArray(String[]::new);
			count += this.redis.hmget(HASH, fields).stream().filter((each) -> each.hasValue()).count();
		}
		return count;
	}

	@Override
	public void close() {
		this.client.shutdown();
		this.server.close();
	}

}
