package io.quorumlock.benchmark.operation;

import java.io.IOException;
import java.util.UUID;

import io.quorumlock.FencingToken;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.spring.fencing.FencedRedis;
import io.quorumlock.testkit.RedisServer;

import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.util.function.ThrowingConsumer;

/**
 * Measures the memory in which Redis keeps a released lock, and that in which
 * {@link FencedRedis} keeps the highest token of a key.
 */
final class RedisMemory {

	/** Few enough for less than a minute, after which the server removes free locks. */
	private static final int LOCKS = Scale.of(10_000);

	private static final int TOKENS = Scale.of(100_000);

	/** Has as many digits as a token that is derived from the clock. */
	private static final FencingToken TOKEN = new FencingToken(1_798_000_000_000_000L);

	private RedisMemory() {
	}

	static Figures measure() throws IOException {
		Figures table = new Figures("Entry", "Bytes for each key");
		table.add("Released lock | %.0f", bytesOfLock());
		table.add("Token of `FencedRedis` | %.0f", bytesOfToken());
		return table;
	}

	private static double bytesOfLock() throws IOException {
		try (RedisServer server = RedisServer.start()) {
			server.letVoteWithRollCall();
			try (QuorumLockManager locks = RedisLocks.builder().nodes(server.uri()).namespace("shop").connect()) {
				return bytesOfEach(server, LOCKS, (key) -> locks.acquire(LeaseRequest.of("orders", key)).close());
			}
		}
	}

	private static double bytesOfToken() throws IOException {
		try (RedisServer server = RedisServer.start()) {
			LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", server.port());
			connections.start();
			try {
				FencedRedis fenced = new FencedRedis(new StringRedisTemplate(connections));
				return bytesOfEach(server, TOKENS, (key) -> fenced.raise("price:" + key, TOKEN));
			}
			finally {
				connections.destroy();
			}
		}
	}

	private static double bytesOfEach(RedisServer server, int keys, ThrowingConsumer<String> writer)
			throws IOException {
		// The first call also loads a script
		writer.accept("first");
		double before = RedisInfo.sum(server, "used_memory");
		for (int i = 0; i < keys; i++) {
			writer.accept(UUID.randomUUID().toString());
		}
		return (RedisInfo.sum(server, "used_memory") - before) / keys;
	}

}
