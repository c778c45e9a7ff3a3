package io.quorumlock.benchmark.operation;

import java.io.IOException;
import java.util.UUID;

import io.quorumlock.FencingToken;
import io.quorumlock.spring.fencing.FencedRedis;
import io.quorumlock.testkit.RedisServer;

import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Measures the memory in which {@link FencedRedis} keeps the highest token of a key. */
final class FencedValues {

	private static final int KEYS = Scale.of(100_000);

	/** Has as many digits as a token that is derived from the clock. */
	private static final FencingToken TOKEN = new FencingToken(1_798_000_000_000_000L);

	private FencedValues() {
	}

	static Figures measure() throws IOException {
		Figures table = new Figures("Store", "Bytes for each key");
		try (RedisServer server = RedisServer.start()) {
			LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", server.port());
			connections.start();
			FencedRedis fenced = new FencedRedis(new StringRedisTemplate(connections));
			fenced.raise("first", TOKEN);
			double before = RedisInfo.sum(server, "used_memory");
			for (int i = 0; i < KEYS; i++) {
				fenced.raise("price:" + UUID.randomUUID(), TOKEN);
			}
			table.add("Redis | %.0f", (RedisInfo.sum(server, "used_memory") - before) / KEYS);
			connections.destroy();
		}
		return table;
	}

}
