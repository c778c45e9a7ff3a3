package io.quorumlock.redis.script;

import java.util.List;

import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.redis.client.ScriptClock;
import io.quorumlock.redis.client.TestClient;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A waiter that does not listen is taken for dead only if its user may subscribe.
 */
@Installed("redis-server-7")
class WaiterWithoutChannelsTests {

	private static final SessionId ANN = new SessionId("ann");

	private static final SessionId BOB = new SessionId("bob");

	@ParameterizedTest
	@CsvSource({ "allchannels, 14", "resetchannels, 22 20 2 bob", "-subscribe, 22 20 2 bob" })
	void releaseGrantsTheNameToAWaiterThatMayNotSubscribe(String rule, String record) {
		try (RedisServer server = RedisServer.start(RedisBinary.installed("redis-server-7").orElseThrow());
				StatefulRedisConnection<String, String> connection = TestClient.connect(server)) {
			server.execute("ACL SETUSER default " + rule);
			RedisCommands<String, String> redis = connection.sync();
			List<Operation> operations = List.of(new Operation.QueryStatus(0),
					new Operation.Open(ANN, 30_000, "host", "replies-to-ann"),
					new Operation.Open(BOB, 30_000, "host", "replies-to-bob"),
					new Operation.Acquire(ANN, 1, "n", 5, 10, false), new Operation.Acquire(BOB, 2, "n", 20, 3, true),
					new Operation.Release(ANN, 1, "n"));
			redis.eval(ScriptClock.SOURCE, ScriptOutputType.MULTI, new String[] { LeaseScript.KEY }, new ScriptClock()
				.stamp(new BatchCodec(RedisNodeSettings.defaults(), "").encode(1, "run-1", operations)));
			assertThat(redis.hget(LeaseScript.KEY, "n:n")).isEqualTo(record);
		}
	}

}
