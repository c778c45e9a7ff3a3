package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.redis.RedisAddress;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * The connection: how it begins, how it ends, and what becomes of that which was on its
 * way.
 */
class LettuceLeaseNodeTests {

	private static final SessionId SESSION = new SessionId("0123456789abcdef0123456789abcdef");

	private static final Operation OPEN = new Operation.Open(SESSION, TestTimeouts.LEASE_TIME.toMillis(), "host",
			"replies");

	private final RedisServer server = RedisServer.shared();

	private final FaultProxy network = FaultProxy.start(this.server.port());

	@AfterEach
	void stop() {
		this.network.close();
		this.server.close();
	}

	private static Operation acquire(long lease, String name, long token) {
		return new Operation.Acquire(SESSION, lease, name, token, 1, false);
	}

	@Test
	void submitBeforeStartIsNotSent() {
		try (NodeFixture fixture = new NodeFixture(this.server.uri())) {
			assertThat(fixture.run(OPEN)).isEqualTo(new Answer.NotSent("not connected (not started)"));
			assertThat(fixture.node.connected()).isFalse();
		}
	}

	@Test
	void resultNeverComesFromWithinSubmit() {
		try (NodeFixture fixture = new NodeFixture(this.server.uri())) {
			assertThat(returnsBeforeResult(fixture)).isTrue();
			fixture.connected();
			assertThat(returnsBeforeResult(fixture)).isTrue();
			fixture.client.shutdown(0, 1, TimeUnit.SECONDS);
			assertThat(returnsBeforeResult(fixture)).isTrue();
		}
	}

	private static boolean returnsBeforeResult(NodeFixture fixture) {
		CompletableFuture<Boolean> returnedFirst = new CompletableFuture<>();
		fixture.loop.timers().execute(() -> {
			boolean[] returned = new boolean[1];
			fixture.node.submit(List.of(), (batch) -> returnedFirst.complete(returned[0]));
			returned[0] = true;
		});
		return returnedFirst.join();
	}

	@Test
	void renewalDoesNotWaitForTheNextAttempt() {
		Duration hour = Duration.ofHours(1);
		this.network.refuse();
		try (NodeFixture fixture = new NodeFixture(RedisURI.create(this.network.redisUri()),
				new RedisNodeSettings(hour, false, 0, 1, hour, hour, hour, hour, hour))) {
			fixture.node.start().toCompletableFuture().join();
			this.network.heal();
			assertThat(fixture.run(new Operation.Renew(SESSION, 60_000))).isInstanceOf(Answer.NotSent.class);
			Await.until("the node is connected", fixture.node::connected);
		}
	}

	@Test
	void serverThatIsDownAtStartIsTriedAgain() {
		this.server.kill();
		try (NodeFixture fixture = new NodeFixture(this.server.uri()); LogRecorder log = new LogRecorder()) {
			fixture.node.start();
			Await.until("the node gives up for now", () -> fixture.node.status(),
					(seen) -> seen.equals("connection refused; check the host and the port"));
			assertThat(fixture.run(OPEN))
				.isEqualTo(new Answer.NotSent("not connected (connection refused; check the host and the port)"));
			assertThat(fixture.node.problem()).contains(
					new NodeProblem(NodeProblem.Kind.UNREACHABLE, "connection refused; check the host and the port"));
			this.server.restart();
			Await.until("the node is connected", fixture.node::connected);
			assertThat(fixture.answers(OPEN)).containsExactly(new Answer.Ok());
			assertThat(log.lines("io.quorumlock")).containsExactly(
					"WARN The lock store 'node-1' is unavailable: connection refused; check the host and the port. "
							+ "Check that it is running and reachable. This instance keeps trying to connect, and "
							+ "cannot acquire or renew locks there until it succeeds",
					"INFO Connected to the lock store 'node-1'");
		}
	}

	@Test
	void batchesInFlightWhenTheConnectionIsLostAreUnansweredAndNeverRunAgain() throws Exception {
		try (NodeFixture fixture = new NodeFixture(this.network.redisUri()).connected();
				LogRecorder log = new LogRecorder()) {
			fixture.run(OPEN);
			this.network.stall();
			List<CompletableFuture<BatchResult>> flying = new ArrayList<>();
			for (int i = 0; i < 50; i++) {
				flying.add(fixture.submit(OPEN, acquire(i, "n" + i, 5)));
			}
			fixture.awaitQueuedTasks();
			assertThat(flying).noneMatch(CompletableFuture::isDone);
			this.network.reset();
			this.server.flushAll();
			for (CompletableFuture<BatchResult> each : flying) {
				assertThat(each.get()).isInstanceOfSatisfying(Answer.Unanswered.class,
						(batch) -> assertThat(batch.reason()).isNotBlank());
			}
			this.network.heal();
			Await.until("the node is connected again", fixture.node::connected);
			// A repeated batch would have opened the session before this renewal
			assertThat(fixture.answers(new Operation.Renew(SESSION, 1000)))
				.hasOnlyElementsOfType(Answer.Quarantined.class);
			assertThat(this.server.execute("DBSIZE")).as("the sentinel").isEqualTo(":1");
			assertThat(log.lines("io.quorumlock")).hasSize(2);
		}
	}

	@Test
	void connectionsAreNumbered() {
		try (NodeFixture fixture = new NodeFixture(this.server.uri()).connected()) {
			fixture.run(OPEN);
			this.server.execute("CLIENT KILL TYPE normal SKIPME yes");
			Await.until("a new connection answers", () -> fixture.run(OPEN) instanceof BatchResult.Answered);
			assertThat(fixture.answers(acquire(1, "n", 5))).containsExactly(new Answer.Granted());
			assertThat(server
				.execute("EVAL \"return tonumber(string.match(redis.call('hget', KEYS[1], ARGV[1]), '%d+'))\" 1 "
						+ LeaseScript.KEY + " s:" + SESSION.reveal()))
				.isEqualTo(":2");
		}
	}

	@Test
	void flushedScriptIsLoadedAgainForTheSameBatch() {
		try (NodeFixture fixture = new NodeFixture(this.server.uri()).connected()) {
			fixture.run(OPEN);
			for (int i = 0; i < 3; i++) {
				this.server.execute("SCRIPT FLUSH");
				assertThat(fixture.answers(acquire(i, "n" + i, 5))).containsExactly(new Answer.Granted());
			}
		}
	}

	@Test
	void flushedScriptDoesNotReorderBatches() {
		try (NodeFixture fixture = new NodeFixture(this.network.redisUri()).connected()) {
			fixture.run(OPEN);
			this.server.execute("SCRIPT FLUSH");
			this.network.stall();
			List<CompletableFuture<BatchResult>> flying = new ArrayList<>();
			CompletableFuture<Void> submitted = new CompletableFuture<>();
			fixture.loop.timers().execute(() -> {
				for (int i = 0; i < 3; i++) {
					CompletableFuture<BatchResult> result = new CompletableFuture<>();
					flying.add(result);
					fixture.node.submit(List.of(acquire(i, "n" + i, 5)), result::complete);
				}
				submitted.complete(null);
			});
			submitted.join();
			this.network.heal();
			flying.forEach((each) -> each.join());
			assertThat(flying.get(0).join()).isInstanceOf(Answer.Unanswered.class);
			assertThat(flying.get(1).join()).isInstanceOf(Answer.Unanswered.class);
			assertThat(flying.get(2).join()).isInstanceOf(BatchResult.Answered.class);
			assertThat(fixture.answers(acquire(9, "n0", 5))).containsExactly(new Answer.Granted());
		}
	}

	@Test
	void manyBatchesAreInFlightAtOnceAndKeepTheirOrder() throws Exception {
		try (NodeFixture fixture = new NodeFixture(this.network.redisUri()).connected()) {
			fixture.run(OPEN);
			this.network.stall();
			List<CompletableFuture<BatchResult>> flying = new ArrayList<>();
			for (int i = 1; i <= 1000; i++) {
				flying.add(fixture.submit(acquire(1, "n", i)));
			}
			fixture.awaitQueuedTasks();
			this.network.heal();
			// Out of order, a lower token would be stale
			for (CompletableFuture<BatchResult> each : flying) {
				assertThat(each.get()).isEqualTo(new BatchResult.Answered(List.of(new Answer.Granted())));
			}
		}
	}

	@Test
	void stalledServerAnswersLate() throws Exception {
		try (NodeFixture fixture = idleNode()) {
			this.network.stall();
			CompletableFuture<BatchResult> result = fixture.submit(OPEN);
			fixture.timeouts.advance(TestTimeouts.NODE_TIMEOUT.minusMillis(1));
			assertThat(result).isNotDone();
			assertThat(fixture.node.connected()).isTrue();
			this.network.heal();
			assertThat(result.get()).isEqualTo(new BatchResult.Answered(List.of(new Answer.Ok())));
		}
	}

	/** Connects through the network, and lets the connection become idle. */
	private NodeFixture idleNode() {
		NodeFixture fixture = new NodeFixture(this.network.redisUri()).connected();
		fixture.run(OPEN);
		fixture.timeouts.advance(PatientNodes.SILENCE);
		return fixture;
	}

	@Test
	void busyServerKeepsItsConnection() throws Exception {
		try (NodeFixture fixture = idleNode();
				StatefulRedisConnection<String, String> own = TestClient.connect(this.server);
				FaultProxy slower = FaultProxy.start(this.server.port());
				LogRecorder log = new LogRecorder()) {
			List<String> before = clients(own);
			// A busy server answers on the old connection before it serves a new one
			slower.stall();
			this.network.redirect(slower.port());
			this.network.stall();
			CompletableFuture<BatchResult> result = fixture.submit(OPEN);
			fixture.timeouts.advance(TestTimeouts.NODE_TIMEOUT);
			Await.until("another connection is under way", () -> !before.containsAll(clients(own)));
			this.network.heal();
			assertThat(result.get()).isInstanceOf(BatchResult.Answered.class);
			slower.heal();
			Await.until("the other connection is given up", () -> before.containsAll(clients(own)));
			assertThat(fixture.answers(OPEN)).containsExactly(new Answer.Ok());
			assertThat(log.lines("io.quorumlock")).isEmpty();
		}
	}

	private static List<String> clients(StatefulRedisConnection<String, String> connection) {
		return connection.sync().clientList().lines().map((line) -> line.split(" ", 2)[0]).toList();
	}

	@Test
	void forgottenConnectionIsReplacedAfterTheNodeTimeout() throws Exception {
		try (NodeFixture fixture = idleNode()) {
			this.network.forget();
			CompletableFuture<BatchResult> result = fixture.submit(OPEN);
			fixture.timeouts.advance(TestTimeouts.NODE_TIMEOUT);
			assertThat(result.get()).isInstanceOf(Answer.Unanswered.class);
			assertThat(fixture.answers(OPEN)).containsExactly(new Answer.Ok());
		}
	}

	@Test
	void silentConnectionIsCutAndReplaced() throws Exception {
		try (NodeFixture fixture = idleNode()) {
			this.network.stall();
			CompletableFuture<BatchResult> result = fixture.submit(acquire(1, "n", 5));
			fixture.timeouts.advance(PatientNodes.SILENCE.minusMillis(1));
			assertThat(fixture.node.connected()).isTrue();
			fixture.timeouts.advance(Duration.ofMillis(1));
			assertThat(result.get()).isInstanceOf(Answer.Unanswered.class);
			assertThat(fixture.node.status()).isEqualTo("no answer for too long");
			this.network.heal();
			Await.until("the node is connected again", fixture.node::connected);
			// The acquisition of the old connection has run before this, or is refused
			BatchResult after = fixture.run(new Operation.Release(SESSION, 1, "n"), acquire(2, "n", 6));
			assertThat(after).isEqualTo(new BatchResult.Answered(List.of(new Answer.Ok(), new Answer.Granted())));
		}
	}

	@Test
	void closedNodeAnswersNoMore() {
		try (NodeFixture fixture = new NodeFixture(this.server.uri()).connected()) {
			fixture.node.close();
			fixture.awaitQueuedTasks();
			assertThat(fixture.node.connected()).isFalse();
			assertThat(fixture.run(OPEN)).isEqualTo(new Answer.NotSent("not connected (closed)"));
			fixture.node.start();
			assertThat(fixture.run(OPEN)).isEqualTo(new Answer.NotSent("not connected (closed)"));
		}
	}

	@Test
	void closeAnswersWhatIsInFlight() throws Exception {
		try (NodeFixture fixture = idleNode()) {
			this.network.stall();
			CompletableFuture<BatchResult> result = fixture.submit(OPEN);
			fixture.node.close();
			assertThat(result.get()).isInstanceOf(Answer.Unanswered.class);
		}
	}

	@Test
	void clientNeverSendsACommandAgain() {
		try (LockEventLoop loop = TestLoop.newEventLoop();
				RedisClient client = NodeOptions.client(RedisAddress.of(this.server.uri()),
						RedisNodeSettings.defaults(), loop, null)) {
			assertThat(client.getOptions().isAutoReconnect()).isFalse();
			assertThat(client.getOptions().getDisconnectedBehavior())
				.isEqualTo(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS);
		}
	}

	@Test
	void uriMustHaveAHost() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new RedisAddress("node-1", List.of(), SslOptions.create()))
			.withMessageContaining("no URI");
		assertThatIllegalArgumentException().isThrownBy(() -> RedisAddress.of("node-1", new RedisURI()))
			.withMessageContaining("no host");
	}

	@Test
	void noSessionIdIsShown() {
		try (NodeFixture fixture = new NodeFixture(this.network.redisUri()).connected();
				LogRecorder log = new LogRecorder()) {
			fixture.run(OPEN, acquire(1, "n", 5));
			this.server.execute("SCRIPT FLUSH");
			fixture.run(acquire(1, "n", 6));
			this.network.refuse();
			fixture.run(OPEN);
			assertThat(log.lines("io.quorumlock")).noneMatch((line) -> line.contains(SESSION.reveal()));
			assertThat(fixture.node.toString()).doesNotContain(SESSION.reveal());
		}
	}

}
