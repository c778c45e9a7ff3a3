package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.lettuce.core.ClientListArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.protocol.ProtocolVersion;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The connection on which a node listens: when it is there, and how it comes back.
 */
class SubscriptionsTests {

	private final RedisServer server = RedisServer.shared();

	private final List<String> messages = new CopyOnWriteArrayList<>();

	private int announcements;

	@AfterEach
	void stop() {
		this.server.close();
	}

	@Test
	void nobodyListensUnlessAskedTo() {
		try (NodeFixture fixture = new NodeFixture(this.server.uri()).connected()) {
			fixture.run();
			assertThat(listeners(this.server)).isEmpty();
		}
	}

	@Test
	void subscriptionMayComeBeforeTheConnection() {
		try (NodeFixture fixture = new NodeFixture(this.server.uri())) {
			subscribe(fixture);
			fixture.connected();
			awaitMessage(this.server);
			assertThat(listeners(this.server)).hasSize(1);
		}
	}

	@Test
	void messagesArriveOnTheProtocolsThread() {
		try (NodeFixture fixture = new NodeFixture(this.server.uri()).connected()) {
			List<String> threads = new CopyOnWriteArrayList<>();
			fixture.loop.timers().execute(() -> fixture.node.subscribe("c", (text) -> {
				threads.add(Thread.currentThread().getName());
				this.messages.add(text);
			}));
			awaitMessage(this.server);
			assertThat(threads).containsOnly("lock-watchdog");
		}
	}

	@Test
	void listenerThatFailsHearsTheNextMessageToo() {
		try (NodeFixture fixture = new NodeFixture(this.server.uri()).connected();
				LogRecorder log = new LogRecorder()) {
			fixture.loop.timers().execute(() -> fixture.node.subscribe("c", (text) -> {
				this.messages.add(text);
				throw new IllegalStateException("on purpose");
			}));
			awaitMessage(this.server);
			awaitMessage(this.server);
			assertThat(log.lines("io.quorumlock")).contains(
					"ERROR Handling a message from the Redis server 'node-1' failed. Please report this as a bug");
		}
	}

	@ParameterizedTest
	@CsvSource({ "RESP3, 1", "RESP2, 2" })
	void scriptsAndMessagesShareAConnectionWhereTheyCan(ProtocolVersion version, int connections) {
		try (NodeFixture fixture = new NodeFixture(this.server.uri() + "?clientName=node").speaking(version);
				StatefulRedisConnection<String, String> own = TestClient.connect(this.server)) {
			subscribe(fixture.connected());
			awaitMessage(this.server);
			this.server.execute("CLIENT KILL TYPE pubsub");
			awaitMessage(this.server);
			// Its own messages come between its replies, and are longer than one read
			String text = "x".repeat(3000);
			List<CompletableFuture<BatchResult>> results = IntStream.range(0, 500)
				.mapToObj((i) -> fixture.submit(new Operation.Announce("c", text), new Operation.QueryOwner("n")))
				.toList();
			assertThat(results).map(CompletableFuture::join)
				.containsOnly(new BatchResult.Answered(List.of(new Answer.Ok(), new Answer.Free(0))));
			Await.until("all arrive", () -> Collections.frequency(this.messages, text), (seen) -> seen == 500);
			assertThat(own.sync().clientList().lines()).filteredOn((line) -> line.contains("name=node"))
				.hasSize(connections);
		}
	}

	@Test
	void closedNodeListensNoMore() {
		NodeFixture fixture = new NodeFixture(this.server.uri()).connected();
		subscribe(fixture);
		awaitMessage(this.server);
		fixture.close();
		Await.until("the connection is closed", () -> listeners(this.server), (seen) -> seen.isEmpty());
	}

	@Test
	void subscriptionSurvivesACutConnectionInSilence() {
		try (FaultProxy proxy = FaultProxy.start(this.server.port());
				NodeFixture fixture = new NodeFixture(proxy.redisUri()).speaking(ProtocolVersion.RESP2)) {
			fixture.connected();
			subscribe(fixture);
			awaitMessage(this.server);
			proxy.reset();
			awaitMessage(this.server);
			Await.until("the node is connected again", () -> fixture.run() instanceof BatchResult.Answered);
			try (LogRecorder log = new LogRecorder()) {
				this.server.execute("CLIENT KILL TYPE pubsub");
				Await.until("it listens again", () -> listeners(this.server), (seen) -> seen.size() == 1);
				awaitMessage(this.server);
				assertThat(fixture.node.status()).isEqualTo("connected");
				assertThat(log.lines("io.quorumlock")).isEmpty();
			}
			assertThat(listeners(this.server)).hasSize(1);
		}
	}

	@Test
	void subscriptionSurvivesARestartOfTheServer() {
		try (RedisServer mortal = RedisServer.start();
				NodeFixture fixture = new NodeFixture(mortal.uri()).connected()) {
			subscribe(fixture);
			awaitMessage(mortal);
			mortal.kill();
			Await.until("the node has noticed", () -> !fixture.node.connected());
			mortal.restart();
			awaitMessage(mortal);
			assertThat(listeners(mortal)).hasSize(1);
		}
	}

	@ParameterizedTest
	@EnumSource(ProtocolVersion.class)
	void silentConnectionIsReplaced(ProtocolVersion version) {
		Duration betweenPings = PatientNodes.SILENCE.multipliedBy(6);
		try (FaultProxy firewall = FaultProxy.start(this.server.port());
				NodeFixture fixture = new NodeFixture(firewall.redisUri()).speaking(version).connected()) {
			subscribe(fixture);
			awaitMessage(this.server);
			List<String> before = listeners(this.server);
			fixture.timeouts.advance(betweenPings);
			Await.until("it was asked", () -> clients(this.server).anyMatch((line) -> line.contains("cmd=ping")));
			// The answer to the ping arrives before this message
			awaitMessage(this.server);
			fixture.timeouts.advance(PatientNodes.SILENCE);
			awaitMessage(this.server);
			assertThat(listeners(this.server)).as("a connection that answers is kept").isEqualTo(before);
			firewall.forget();
			fixture.timeouts.advance(betweenPings);
			awaitMessage(this.server);
			assertThat(listeners(this.server)).filteredOn((listener) -> !before.contains(listener)).hasSize(1);
		}
	}

	@Test
	void missingSubscribePermissionIsLoggedOnceAndDoesNotAffectVotes() {
		try (RedisServer own = RedisServer.start("--user", "mute", "on", ">p1anted-mute", "~*", "+@all",
				"resetchannels");
				LogRecorder log = new LogRecorder();
				NodeFixture fixture = new NodeFixture("redis://mute:p1anted-mute@127.0.0.1:" + own.port())) {
			fixture.connected();
			subscribe(fixture);
			try (StatefulRedisConnection<String, String> connection = TestClient.connect(own)) {
				Await.until("it was refused at least three times",
						() -> connection.sync()
							.info("commandstats")
							.lines()
							.anyMatch((line) -> line.matches("cmdstat_subscribe:.*rejected_calls=([3-9]|\\d\\d+),.*")));
			}
			assertThat(warnings(log)).singleElement()
				.asString()
				.contains("node-1", "lock:{0}:v1:channel:*", "transfer");
			assertThat(log.lines("")).noneMatch((line) -> line.contains("p1anted-mute"));
			assertThat(fixture.node.status()).isEqualTo("connected");
			List<Answer> answers = fixture.answers(new Operation.Announce("c", "1"), new Operation.QueryOwner("n"));
			assertThat(answers.get(0)).isInstanceOf(Answer.Failed.class);
			assertThat(answers.get(1)).isEqualTo(new Answer.Free(0));
		}
	}

	private static List<String> warnings(LogRecorder log) {
		return log.lines("io.quorumlock").stream().filter((line) -> line.startsWith("WARN")).toList();
	}

	private void subscribe(NodeFixture fixture) {
		fixture.loop.timers().execute(() -> fixture.node.subscribe("c", this.messages::add));
	}

	private void awaitMessage(RedisServer from) {
		// A message of before a disconnection may still arrive
		String text = "text-" + ++this.announcements;
		Await.until(text + " arrives", () -> {
			from.execute("PUBLISH lock:{0}:v1:channel:c " + text);
			return this.messages.contains(text);
		});
	}

	private static List<String> listeners(RedisServer of) {
		return clients(of).map((line) -> line.split(" ", 2)[0]).toList();
	}

	private static Stream<String> clients(RedisServer of) {
		try (StatefulRedisConnection<String, String> connection = TestClient.connect(of)) {
			return connection.sync().clientList(ClientListArgs.Builder.typePubsub()).lines();
		}
	}

}
