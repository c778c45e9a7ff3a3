package io.quorumlock.verification.operations;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.IntConsumer;

import io.quorumlock.FencingToken;
import io.quorumlock.spring.event.FileAuditEventRepository;
import io.quorumlock.spring.event.RedisAuditEventRepository;
import io.quorumlock.spring.fencing.FencedRedis;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.time.Entropy;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;

/**
 * Prints how {@link FencedRedis} and the audit log keep up with what they have to remove,
 * each at two sizes.
 */
@RealTime
@OpenEnded
class RetentionMeasurement {

	private static final Duration MAX_AGE = Duration.ofDays(30);

	private static final int CALLS = 3000;

	private static final int CHUNK = 10_000;

	/** Adds tokens that are more than a week old, with keys as long as a UUID. */
	private static final RedisScript<Long> ADD_OLD_TOKENS = RedisScript.of("""
			for i = ARGV[1], ARGV[2] - 1 do
				local key = string.format('{price:%036d}:fence', i)
				redis.call('set', key, '1798000000000000')
				redis.call('zadd', KEYS[1], i, '1798000000000000 ' .. key)
			end
			return 0
			""", Long.class);

	@ParameterizedTest
	@ValueSource(ints = { 100_000, 1_000_000 })
	void fencedRedis(int keys) throws IOException {
		try (RedisServer server = RedisServer.start()) {
			LettuceConnectionFactory connections = connect(server);
			StringRedisTemplate redis = new StringRedisTemplate(connections);
			long empty = memory(server);
			for (int from = 0; from < keys; from += CHUNK) {
				redis.execute(ADD_OLD_TOKENS, List.of("lock:fences"), "" + from, "" + (from + CHUNK));
			}
			long bytes = (memory(server) - empty) / keys;
			FencedRedis fenced = new FencedRedis(redis);
			String times = time(CALLS, (i) -> fenced.raise("price:" + UUID.randomUUID(), new FencingToken(7)));
			long left = Objects.requireNonNull(redis.opsForZSet().count("lock:fences", 0, keys));
			System.out.printf("FencedRedis, %d old keys of %d bytes: a new key takes %s, and removes %.1f old keys%n",
					keys, bytes, times, (keys - left) / (double) CALLS);
			connections.destroy();
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 1000, 100_000 })
	void auditFile(int maxRecords, @TempDir Path directory) throws IOException {
		Path file = directory.resolve("locks.audit");
		measure("Audit file", maxRecords, new FileAuditEventRepository(file, maxRecords, MAX_AGE));
		System.out.printf("Audit file, %d kB: a start takes %s%n", Files.size(file) / 1000,
				time(1, (i) -> new FileAuditEventRepository(file, maxRecords, MAX_AGE).add(event(i))));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1000, 30_000 })
	void auditStream(int maxRecords) {
		try (RedisServer server = RedisServer.start()) {
			LettuceConnectionFactory connections = connect(server);
			measure("Audit stream", maxRecords, new RedisAuditEventRepository(new StringRedisTemplate(connections),
					"audit", maxRecords, MAX_AGE, Entropy.system()));
			connections.destroy();
		}
	}

	/** Stops just before the second cut, when a file is at its largest. */
	private static void measure(String title, int maxRecords, AuditEventRepository repository) {
		String times = time(3 * maxRecords - 2, (i) -> repository.add(event(i)));
		long start = System.nanoTime();
		int found = repository.find(null, null, null).size();
		System.out.printf("%s, max-records %d: an event takes %s; a query finds %d events in %d ms%n", title,
				maxRecords, times, found, (System.nanoTime() - start) / 1_000_000);
	}

	private static AuditEvent event(int number) {
		return new AuditEvent(Instant.now(), "shop-1", "LOCK_ACQUIRED",
				Map.of("lock", "orders/" + number, "token", "1798000000000000", "waited", "1 ms"));
	}

	private static String time(int count, IntConsumer call) {
		long total = 0;
		long longest = 0;
		for (int i = 0; i < count; i++) {
			long start = System.nanoTime();
			call.accept(i);
			long nanos = System.nanoTime() - start;
			total += nanos;
			longest = Math.max(longest, nanos);
		}
		return "%.2f ms (at most %d ms)".formatted(total / 1e6 / count, longest / 1_000_000);
	}

	private static long memory(RedisServer server) throws IOException {
		return Long.parseLong(Objects.requireNonNull(server.info().get("used_memory")));
	}

	private static LettuceConnectionFactory connect(RedisServer server) {
		LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", server.port());
		connections.start();
		return connections;
	}

}
