package io.quorumlock.redis.script;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import io.lettuce.core.AclSetuserArgs;
import io.lettuce.core.RedisURI;
import io.lettuce.core.StaticCredentialsProvider;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.redis.client.TestClient;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * What only the keys show of the queue.
 */
class QueueScriptTests extends OnVotingServer {

	private static final String NAME = "n:n";

	private static final SessionId ANN = new SessionId("ann");

	private static final SessionId BOB = new SessionId("bob");

	private static final SessionId CAT = new SessionId("cat");

	private static final Operation RELEASE = new Operation.Release(ANN, 1, "n");

	private static final Operation WISH = new Operation.Acquire(BOB, 2, "n", 20, 3, true);

	@BeforeEach
	void annOwnsTheName() {
		run(new Operation.Open(ANN, 30_000, "host", "replies-to-ann"),
				new Operation.Open(BOB, 30_000, "host", "replies-to-bob"),
				new Operation.Acquire(ANN, 1, "n", 5, 10, false));
	}

	private List<Object> run(Operation... operations) {
		return run(redis, operations);
	}

	private List<Object> run(RedisCommands<String, String> commands, Operation... operations) {
		return run(commands, "run-1", 1, operations);
	}

	private static String name() {
		return redis.hget(LeaseScript.KEY, NAME);
	}

	@Test
	void waitersAreKeptWithTheName() {
		assertThat(run(WISH).get(0)).asString().startsWith("T ").endsWith(" 5 14 host");
		assertThat(name()).isEqualTo("14 5 1 ann\nbob 2 20 22");
		run(new Operation.Acquire(BOB, 3, "n", 18, 1, true));
		assertThat(name()).isEqualTo("14 5 1 ann\nbob 3 18 18\nbob 2 20 22");
	}

	@Test
	void servedWaiterLeavesTheGrantOnly() {
		run(WISH, new Operation.Acquire(BOB, 3, "n", 30, 1, true), RELEASE);
		assertThat(name()).isEqualTo("22 20 2 bob\nbob 3 30 30");
		run(new Operation.Release(BOB, 2, "n"));
		assertThat(name()).isEqualTo("30 30 3 bob");
		run(new Operation.Acquire(ANN, 1, "n", 40, 1, true), new Operation.Release(ANN, 1, "n"),
				new Operation.Release(BOB, 3, "n"));
		assertThat(name()).isEqualTo("30");
	}

	@Test
	void nameRemembersWhoMayFollow() {
		run(new Operation.Yield(ANN, 1, "n", "some host"), WISH);
		assertThat(name()).isEqualTo("14 5 1 ann some host\nbob 2 20 22");
		run(new Operation.Yield(ANN, 1, "n", "host"));
		assertThat(run(new Operation.Acquire(BOB, 2, "n", 20, 3, true))).containsExactly("+");
		assertThat(name()).isEqualTo("22 20 2 bob");
	}

	@Test
	void refusedAndDroppedWaitersLeaveNothing() {
		run(WISH, new Operation.Acquire(BOB, 3, "n", 30, 1, true), new Operation.Acquire(ANN, 1, "n", 40, 1, false),
				RELEASE);
		assertThat(name()).isEqualTo("40");
		run(new Operation.Acquire(ANN, 2, "n", 41, 1, false), new Operation.Acquire(BOB, 2, "n", 50, 1, true),
				new Operation.Close(BOB), new Operation.Release(ANN, 2, "n"));
		assertThat(name()).isEqualTo("41");
	}

	@Test
	void withdrawnWaiterLeavesNothing() {
		run(WISH, new Operation.Release(BOB, 2, "n"));
		assertThat(name()).isEqualTo("14 5 1 ann");
	}

	@Test
	void grantLeavesNothingInTheQueue() {
		run(WISH, new Operation.Close(ANN));
		assertThat(run(WISH)).containsExactly("+");
		assertThat(name()).isEqualTo("22 20 2 bob");
	}

	@ParameterizedTest
	@ValueSource(strings = { "9007199254740992 5 1 ann\nbob 2 20 22", "14 5 1 ann\nbob 2 9007199254740992 22" })
	void numberBeyondDoublesFailsTheReleaseWithoutEffect(String value) {
		redis.hset(LeaseScript.KEY, NAME, value);
		assertThat(run(RELEASE)).containsExactly("E WRONGVALUE");
		assertThat(name()).isEqualTo(value);
	}

	@Test
	void corruptSessionOfAWaiterFailsTheReleaseWithoutEffect() {
		run(WISH);
		redis.hset(LeaseScript.KEY, "s:bob", "garbage");
		assertThat(run(RELEASE)).containsExactly("E WRONGVALUE");
		assertThat(name()).isEqualTo("14 5 1 ann\nbob 2 20 22");
	}

	@Test
	void fullQueueMakesRoomForTheLiving() {
		String dead = IntStream.range(0, 31)
			.mapToObj((lease) -> "\ndead 1 " + (100 + lease) + " 200")
			.collect(joining());
		redis.hset(LeaseScript.KEY, NAME, "14 5 1 ann" + dead);
		run(WISH);
		assertThat(name()).isEqualTo("14 5 1 ann\nbob 2 20 22" + dead);
		run(new Operation.Acquire(BOB, 3, "n", 30, 1, true));
		assertThat(name()).isEqualTo("14 5 1 ann\nbob 2 20 22\nbob 3 30 30");
	}

	@Test
	void fullMemoryFailsNeitherOwnerQueriesNorReleases() {
		run(WISH);
		redis.configSet("maxmemory", "1");
		assertThat(run(new Operation.Acquire(BOB, 3, "n", 20, 3, true)).get(0)).asString().startsWith("T ");
		assertThat(name()).isEqualTo("14 5 1 ann\nbob 2 20 22");
		assertThat(run(RELEASE)).containsExactly("O");
		assertThat(name()).isEqualTo("22 20 2 bob");
	}

	@Test
	void grantIsNotToldToWhoListensOnlyToAReplica() {
		List<String> heard = new CopyOnWriteArrayList<>();
		try (RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", "" + server.port());
				StatefulRedisPubSubConnection<String, String> connection = TestClient.connect(replica)) {
			connection.addListener(new RedisPubSubAdapter<>() {

				@Override
				public void message(String channel, String message) {
					heard.add(message);
				}

			});
			connection.sync().subscribe(LeaseScript.channels(LeaseScript.KEY) + "replies-to-cat");
			Await.until("the replica passes messages on", () -> {
				run(new Operation.Announce("replies-to-cat", "hello"));
				return heard.contains("hello");
			});
			run(new Operation.Open(CAT, 30_000, "host", "replies-to-cat"),
					new Operation.Acquire(CAT, 2, "n", 20, 3, true), RELEASE,
					new Operation.Announce("replies-to-cat", "that is all"));
			Await.until("all is heard", () -> heard, (seen) -> seen.contains("that is all"));
			assertThat(heard).noneMatch((message) -> message.startsWith("granted"));
			assertThat(name()).isEqualTo("14");
		}
	}

	@Test
	void userWithoutPublishPermissionCanLockAndWait() {
		redis.aclSetuser("mute", AclSetuserArgs.Builder.on().nopass().allKeys().allCommands().resetChannels());
		RedisURI uri = RedisURI.create(server.uri());
		uri.setCredentialsProvider(new StaticCredentialsProvider("mute", new char[0]));
		try (StatefulRedisConnection<String, String> mute = TestClient.connect(uri)) {
			assertThat(run(mute.sync(), WISH).get(0)).asString().startsWith("T ");
			assertThat(run(mute.sync(), RELEASE)).containsExactly("O");
			assertThat(run(mute.sync(), new Operation.Announce("c", "t")).get(0)).asString().startsWith("E ");
		}
		assertThat(name()).isEqualTo("22 20 2 bob");
	}

}
