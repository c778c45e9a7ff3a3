package io.quorumlock.redis.script;

import java.time.Duration;
import java.util.List;

import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.node.Answer;
import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.MembershipView;
import io.quorumlock.node.Operation;
import io.quorumlock.node.Operation.Intent;
import io.quorumlock.node.Operation.Report;
import io.quorumlock.node.StatusRules;
import io.quorumlock.redis.client.ScriptClock;
import io.quorumlock.redis.client.TestClient;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the script on a server of which nothing is known but that it votes. The clock of
 * the script stands still until a test advances it.
 */
abstract class OnVotingServer {

	static final long GUARD = 30_000;

	static final String MEMBERS = LeaseScript.PREFIX + "members:shop";

	static RedisServer server;

	static RedisCommands<String, String> redis;

	private static StatefulRedisConnection<String, String> commands;

	private static StatefulRedisPubSubConnection<String, String> listener;

	private static String digest;

	final ScriptClock clock = new ScriptClock();

	final BatchCodec codec = new BatchCodec(RedisNodeSettings.defaults(), MEMBERS);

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

	Operation heartbeat(String id) {
		return heartbeat(id, Report.NONE);
	}

	private Operation heartbeat(String id, Report report) {
		return new Operation.Heartbeat(new Operation.QueryStatus(GUARD), id, Intent.STAYS, 0, report, 0);
	}

	Answer.RollCallStatus view() {
		return (Answer.RollCallStatus) answer(heartbeat("ann"));
	}

	/** Waits for the short time, and reports a view that has no other member. */
	Answer.RollCallStatus earlyEnd() {
		long enteredAt = view().enteredAt();
		this.clock.advance(MembershipRules.SHORT_TIME);
		return (Answer.RollCallStatus) answer(heartbeat("ann", new Report(new MembershipView(1, 1), enteredAt)));
	}

	/** Sends heartbeats until the node is flagged, which must take one heartbeat. */
	Answer.RollCallStatus flag() {
		view();
		Answer.RollCallStatus view = view();
		assertThat(view.isComplete()).as("the node is flagged").isTrue();
		return view;
	}

	void requireUnflaggedForADay() {
		view();
		assertThat(view()).returns(false, Answer.RollCallStatus::isComplete)
			.returns(StatusRules.UNFLAGGED_MILLIS, Answer.RollCallStatus::unflaggedMillis);
	}

	long guardAfterTelling(long guardMillis) {
		return ((Answer.VotingStatus) answer(new Operation.QueryStatus(guardMillis))).guardMillis();
	}

	/** Registers an instance with a node set of its own, and returns what it hears. */
	List<Object> register(String script, String member, String takesPart) {
		return register(script, member, takesPart, "1 1 a1@" + member);
	}

	List<Object> register(String script, String member, String takesPart, String nodeSet) {
		// The registry reads the real clock, which may be far behind the test's clock
		return redis.eval(script, ScriptOutputType.MULTI, new String[] { LeaseScript.PREFIX + "node", MEMBERS }, "a1",
				member, nodeSet, Long.toString(Duration.ofDays(36_500).toMillis()), "lock:members:shop", takesPart);
	}

	private Answer answer(Operation operation) {
		return this.codec.decode(List.of(operation), run(1, operation)).answer(0);
	}

}
