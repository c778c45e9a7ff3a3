package io.quorumlock.redis.script;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;

import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.node.Operation;
import io.quorumlock.redis.client.ScriptClock;
import io.quorumlock.redis.client.TestClient;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Since version 7.4, Redis removes the keys of a flush at once, but counts the command
 * only when it has freed their memory in the background. The script must not take such a
 * server for a new one, which would vote without a quarantine.
 */
@Installed({ "redis-server-7", "redis-server-8" })
class BackgroundFlushTests {

	/** Freeing these keys takes long enough for the script to run meanwhile. */
	private static final String FILL = "for i = 1, 100000 do redis.call('SET', i, i) end";

	private final ScriptClock clock = new ScriptClock();

	private final BatchCodec codec = new BatchCodec(RedisNodeSettings.defaults(), OnVotingServer.MEMBERS);

	@ParameterizedTest
	@CsvSource({ "redis-server-7, FLUSHALL", "redis-server-7, FLUSHDB", "redis-server-8, FLUSHALL",
			"redis-server-8, FLUSHDB", "redis-server-8, FLUSHALL SYNC", "redis-server-8, FLUSHALL ASYNC" })
	void serverIsQuarantinedDuringItsFirstFlush(String program, String flush) throws IOException {
		try (RedisServer server = start(program);
				StatefulRedisConnection<String, String> connection = TestClient.connect(server);
				Socket operator = new Socket(server.host(), server.port())) {
			RedisCommands<String, String> redis = connection.sync();
			redis.eval(FILL, ScriptOutputType.STATUS);
			String before = status(redis);
			send(operator, flush);
			String after = before;
			while (after.equals(before)) {
				after = status(redis);
			}
			assertThat(after).endsWith(" 30000 30000 emptied");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "redis-server-7", "redis-server-8" })
	void serverIsQuarantinedAfterAFlushWhoseClientDidNotWait(String program) throws IOException {
		try (RedisServer server = start(program);
				StatefulRedisConnection<String, String> connection = TestClient.connect(server)) {
			RedisCommands<String, String> redis = connection.sync();
			redis.eval(FILL, ScriptOutputType.STATUS);
			try (Socket operator = new Socket(server.host(), server.port())) {
				send(operator, "FLUSHALL");
			}
			Await.until("the keys are freed",
					() -> redis.dbsize() == 0 && server.reports("lazyfree_pending_objects", "0"));
			assertThat(status(redis)).endsWith(" 30000 30000 emptied");
		}
	}

	/** The moment is too short to be met on purpose, so the first reading is changed. */
	@Test
	void serverIsQuarantinedIfOneReadingFindsTheKeysInNeitherCounter() {
		String reading = "redis.pcall('INFO', 'all')";
		String script = ScriptClock.replaceOnce(ScriptClock.SOURCE, reading,
				"(string.gsub(string.gsub(" + reading + ", '_objects:%d+', '_objects:0'), 'cmdstat_flush', ''))");
		try (RedisServer server = start("redis-server-8");
				StatefulRedisConnection<String, String> connection = TestClient.connect(server)) {
			connection.sync().set("any", "value");
			connection.sync().flushall();
			assertThat(status(connection.sync(), script)).endsWith(" 30000 30000 emptied");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "redis-server-7", "redis-server-8" })
	void serverThatHasFreedNothingInTheBackgroundIsNew(String program) {
		try (RedisServer server = start(program);
				StatefulRedisConnection<String, String> connection = TestClient.connect(server)) {
			connection.sync().del(LeaseScript.KEY);
			assertThat(status(connection.sync())).endsWith(" new");
		}
	}

	@Test
	void olderServerIsNewAlthoughItHasFreedAValueInTheBackground() {
		assertIsNewAfterUnlink(RedisBinary.bundled());
	}

	/** Valkey frees all large values in the background, but counts a flush at once. */
	@Test
	@Installed("valkey-server")
	void valkeyIsNewAlthoughItHasFreedAValueInTheBackground() {
		assertIsNewAfterUnlink(RedisBinary.installed("valkey-server").orElseThrow());
	}

	private void assertIsNewAfterUnlink(RedisBinary binary) {
		try (RedisServer server = RedisServer.start(binary);
				StatefulRedisConnection<String, String> connection = TestClient.connect(server)) {
			RedisCommands<String, String> redis = connection.sync();
			redis.eval("for i = 1, 1000 do redis.call('SADD', 'large', i) end", ScriptOutputType.STATUS);
			redis.unlink("large", LeaseScript.KEY);
			Await.until("the value is freed", () -> server.reports("lazyfreed_objects", "1"));
			assertThat(status(redis)).endsWith(" new");
		}
	}

	private static RedisServer start(String program) {
		return RedisServer.start(RedisBinary.installed(program).orElseThrow());
	}

	private static void send(Socket socket, String command) throws IOException {
		socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
	}

	private String status(RedisCommands<String, String> redis) {
		return status(redis, ScriptClock.SOURCE);
	}

	private String status(RedisCommands<String, String> redis, String script) {
		List<String> answers = redis.eval(script, ScriptOutputType.MULTI, new String[] { LeaseScript.KEY },
				this.clock.stamp(this.codec.encode(1, "run-1", List.of(new Operation.QueryStatus(30_000)))));
		return answers.getFirst();
	}

}
