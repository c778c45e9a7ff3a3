package io.quorumlock.redis.server;

import java.util.List;

import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.node.Operation;
import io.quorumlock.redis.ScriptClock;
import io.quorumlock.redis.TestClient;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/**
 * Runs the script on a server of which nothing is known but that it votes. The clock of
 * the script stands still until a test advances it.
 */
abstract class OnVotingServer {

	static RedisServer server;

	static RedisCommands<String, String> redis;

	private static StatefulRedisConnection<String, String> commands;

	private static StatefulRedisPubSubConnection<String, String> listener;

	private static String digest;

	final ScriptClock clock = new ScriptClock();

	final BatchCodec codec = new BatchCodec(RedisNodeSettings.defaults());

	@BeforeAll
	static void start() {
		server = RedisServer.start("--repl-diskless-sync-delay", "0");
		commands = TestClient.connect(server);
		redis = commands.sync();
		digest = redis.scriptLoad(ScriptClock.SOURCE);
		// A release grants nothing to a session whose instance does not listen
		listener = TestClient.connect(server);
		listener.sync()
			.subscribe(LeaseScript.channels(LeaseScript.KEY) + "replies-to-ann",
					LeaseScript.channels(LeaseScript.KEY) + "replies-to-bob");
	}

	@AfterAll
	static void stop() {
		if (listener != null) {
			listener.close();
			commands.close();
			server.close();
		}
	}

	@BeforeEach
	void letVote() {
		redis.configSet("maxmemory", "0");
		redis.flushall();
		run(0, new Operation.QueryStatus(0));
	}

	List<Object> run(long connection, Operation... operations) {
		return run("run-1", connection, operations);
	}

	List<Object> run(String run, long connection, Operation... operations) {
		return run(redis, run, connection, operations);
	}

	List<Object> run(RedisCommands<String, String> user, String run, long connection, Operation... operations) {
		return user.evalsha(digest, ScriptOutputType.MULTI, new String[] { LeaseScript.KEY },
				this.clock.stamp(this.codec.encode(connection, run, List.of(operations))));
	}

}
