package io.quorumlock.redis.client;

import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The time just after a network has dropped packets, in which the server is back but the
 * connections to it still hang. No timeout expires unless a test lets it.
 */
class BlackHoleTests {

	private final RedisServer server = RedisServer.shared();

	private final FaultProxy network = FaultProxy.start(this.server.port());

	private final AtomicInteger logins = new AtomicInteger();

	private int failingLogin;

	@AfterEach
	void stop() {
		this.network.close();
		this.server.execute("CLIENT UNPAUSE");
		this.server.close();
	}

	@Test
	void callGetsItsLockWhenAnotherServerFailsWhileTheAttemptToConnectHangs() throws InterruptedException {
		try (RedisServer second = RedisServer.shared();
				RedisServer third = RedisServer.shared();
				QuorumLockManager locks = PatientNodes
					.locks("one", List.of(this.network.redisUri(), second.uri(), third.uri()))
					.connect()) {
			Voters.awaitAll(locks);
			this.network.halfOpen();
			this.network.reset();
			awaitConnections(1);
			this.network.healNewConnections();
			second.kill();
			try (Lease lease = locks.acquire(LeaseRequest.of("orders").withWaitTime(TestTimeouts.LIMIT))) {
				assertThat(lease.isHeld()).isTrue();
			}
		}
	}

	@Test
	void newConnectionOvertakesAnAttemptThatHangs() {
		try (NodeFixture fixture = new NodeFixture(this.network.redisUri())) {
			this.network.halfOpen();
			fixture.node.start();
			awaitConnections(1);
			this.network.healNewConnections();
			tryNewConnection(fixture);
			Await.until("the node is connected", fixture.node::connected);
			this.network.heal();
			awaitConnections(1);
			assertThat(fixture.answers()).isEmpty();
		}
	}

	@Test
	void slowAttemptIsNotGivenUpForANewConnection() {
		try (FaultProxy silent = FaultProxy.start(this.server.port());
				NodeFixture fixture = new NodeFixture(this.network.redisUri())) {
			silent.halfOpen();
			this.server.pause();
			fixture.node.start();
			awaitConnections(1);
			this.network.redirect(silent.port());
			tryNewConnection(fixture);
			awaitConnections(2);
			this.server.resume();
			Await.until("the node is connected", fixture.node::connected);
		}
	}

	@Test
	void onlyOneOfSeveralNewConnectionsStays() {
		try (NodeFixture fixture = new NodeFixture(this.network.redisUri())) {
			this.network.stall();
			fixture.node.start();
			tryNewConnection(fixture);
			tryNewConnection(fixture);
			awaitConnections(3);
			this.network.heal();
			Await.until("the node is connected", fixture.node::connected);
			awaitConnections(1);
			assertThat(fixture.answers()).isEmpty();
		}
	}

	@Test
	void newConnectionOvertakesAHandshakeThatHangs() {
		try (NodeFixture fixture = nodeInItsHandshake()) {
			this.network.forget();
			this.server.execute("CLIENT UNPAUSE");
			tryNewConnection(fixture);
			Await.until("the node is connected", fixture.node::connected);
			assertThat(fixture.answers()).isEmpty();
		}
	}

	@Test
	void slowHandshakeIsRepeatedOnlyOnce() {
		try (NodeFixture fixture = nodeInItsHandshake()) {
			String first = blockedClient();
			tryNewConnection(fixture);
			Await.until("the handshake is repeated", this::blockedClient,
					(client) -> !client.isEmpty() && !client.equals(first));
			tryNewConnection(fixture);
			assertThat(this.logins).hasValue(2);
			this.server.execute("CLIENT UNPAUSE");
			Await.until("the node is connected", fixture.node::connected);
		}
	}

	@Test
	void newConnectionIsClosedIfTheHandshakeEndsFirst() {
		try (FaultProxy slow = FaultProxy.start(this.server.port()); NodeFixture fixture = nodeInItsHandshake()) {
			slow.stall();
			this.network.redirect(slow.port());
			tryNewConnection(fixture);
			awaitConnections(2);
			this.server.execute("CLIENT UNPAUSE");
			Await.until("the node is connected", fixture.node::connected);
			slow.heal();
			awaitConnections(1);
			slow.refuse();
			assertThat(fixture.answers()).isEmpty();
		}
	}

	@Test
	void newConnectionReplacesADeadOneThatHasAnsweredAMomentBefore() throws Exception {
		try (NodeFixture fixture = new NodeFixture(this.network.redisUri()).connected()) {
			this.network.forget();
			CompletableFuture<BatchResult> lost = fixture.submit();
			tryNewConnection(fixture);
			fixture.timeouts.advance(TestTimeouts.NODE_TIMEOUT);
			assertThat(lost.get()).isInstanceOf(Answer.Unanswered.class);
			assertThat(fixture.answers()).isEmpty();
		}
	}

	@Test
	void connectionThatAnswersAfterAllIsKept() throws Exception {
		try (NodeFixture fixture = new NodeFixture(this.network.redisUri()).connected()) {
			this.network.stall();
			CompletableFuture<BatchResult> late = fixture.submit();
			tryNewConnection(fixture);
			fixture.timeouts.advance(TestTimeouts.NODE_TIMEOUT.minus(Duration.ofMillis(1)));
			this.network.heal();
			assertThat(late.get()).isInstanceOf(BatchResult.Answered.class);
			fixture.timeouts.advance(PatientNodes.SILENCE);
			assertThat(fixture.node.connected()).isTrue();
		}
	}

	@Test
	void scheduledAttemptDoesNotBeginBesideOneThatIsUnderWay() throws Exception {
		Duration timeout = TestTimeouts.NODE_TIMEOUT;
		Duration pause = timeout.multipliedBy(12);
		RedisNodeSettings settings = new RedisNodeSettings(Duration.ofHours(1), false, 0, 1, PatientNodes.HANDSHAKE,
				timeout, PatientNodes.SILENCE, pause, pause);
		this.failingLogin = 2;
		try (NodeFixture fixture = new NodeFixture(uriThatCountsLogins(), settings).connected()) {
			fixture.timeouts.advance(PatientNodes.SILENCE);
			this.network.stall();
			CompletableFuture<BatchResult> late = fixture.submit();
			fixture.timeouts.advance(timeout);
			this.network.heal();
			late.get();
			fixture.timeouts.advance(timeout);
			this.network.stall();
			fixture.submit();
			fixture.timeouts.advance(timeout);
			assertThat(this.logins).hasValue(3);
			fixture.timeouts.advance(pause);
			assertThat(this.logins).hasValue(3);
			this.network.heal();
			Await.until("the node is connected", fixture.node::connected);
			awaitConnections(1);
		}
	}

	/** The server accepts the login, but holds the script of the handshake back. */
	private NodeFixture nodeInItsHandshake() {
		this.server.execute("CLIENT PAUSE " + TestTimeouts.LEASE_TIME.toMillis() + " WRITE");
		NodeFixture fixture = new NodeFixture(uriThatCountsLogins());
		fixture.node.start();
		Await.until("the handshake waits", () -> !blockedClient().isEmpty());
		return fixture;
	}

	private RedisURI uriThatCountsLogins() {
		RedisURI uri = RedisURI.create(this.network.redisUri());
		uri.setCredentialsProvider(() -> {
			if (this.logins.incrementAndGet() == this.failingLogin) {
				throw new RedisConnectionException("refused", new ConnectException());
			}
			return Mono.empty();
		});
		return uri;
	}

	private String blockedClient() {
		try (StatefulRedisConnection<String, String> operator = TestClient.connect(this.server)) {
			return operator.sync()
				.clientList()
				.lines()
				.filter((client) -> client.contains(" flags=b "))
				.map((client) -> client.substring(0, client.indexOf(' ')))
				.reduce("", (earlier, later) -> later);
		}
	}

	private void awaitConnections(int count) {
		Await.until("the proxy has " + count + " connections", this.network::connections, (open) -> open == count);
	}

	private static void tryNewConnection(NodeFixture fixture) {
		CompletableFuture.runAsync(fixture.node::tryNewConnection, fixture.loop.timers()::execute).join();
	}

}
