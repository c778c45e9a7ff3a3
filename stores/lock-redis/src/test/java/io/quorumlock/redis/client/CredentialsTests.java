package io.quorumlock.redis.client;

import java.time.Duration;

import io.lettuce.core.RedisURI;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How a node logs in, and what it reports if it cannot.
 */
class CredentialsTests {

	private static RedisServer server;

	@BeforeAll
	static void start() {
		server = RedisServer.start("--requirepass", "p1anted-right");
	}

	@AfterAll
	static void stop() {
		if (server != null) {
			server.close();
		}
	}

	@Test
	void rightPasswordConnects() {
		try (NodeFixture fixture = new NodeFixture(uri().withPassword("p1anted-right".toCharArray()).build())
			.connected()) {
			assertThat(fixture.answers(new Operation.QueryOwner("n"))).containsExactly(new Answer.Free(0));
		}
	}

	@Test
	void wrongPasswordIsReportedWithoutThePassword() {
		try (LogRecorder log = new LogRecorder()) {
			try (NodeFixture fixture = new NodeFixture(uri().withPassword("p1anted-wrong".toCharArray()).build())) {
				fixture.node.start();
				Await.until("the server refuses", () -> fixture.node.status(), (seen) -> seen.contains("WRONGPASS"));
				BatchResult batch = fixture.run(new Operation.QueryOwner("n"));
				assertThat(batch.toString()).contains("WRONGPASS").doesNotContain("p1anted");
				assertThat(fixture.node.toString()).doesNotContain("p1anted");
			}
			assertThat(log.lines("io.quorumlock")).singleElement().asString().contains("WRONGPASS");
			assertThat(log.lines("")).noneMatch((line) -> line.contains("p1anted"));
		}
	}

	@Test
	void missingPasswordIsReported() {
		try (NodeFixture fixture = new NodeFixture(server.uri())) {
			fixture.node.start();
			Await.until("the server refuses", () -> fixture.node.status(), (seen) -> seen.contains("NOAUTH"));
			assertThat(fixture.node.problem()).map(NodeProblem::kind).contains(NodeProblem.Kind.CREDENTIALS);
		}
	}

	@Test
	void credentialsAreSentOnTheThreadOnWhichTheConnectionEnds() {
		NotedCredentials wrong = new NotedCredentials("p1anted-wrong");
		try (NodeFixture fixture = new NodeFixture(uri().withAuthentication(() -> Mono.just(wrong)).build())) {
			fixture.node.start();
			Await.until("the server refuses", () -> fixture.node.status(), (seen) -> seen.contains("WRONGPASS"));
			assertThat(wrong.threads).containsOnly("lock-watchdog");
		}
	}

	@Test
	void waitForCredentialsIsLimited() {
		RedisURI uri = uri().build();
		uri.setCredentialsProvider(Mono::never);
		try (NodeFixture fixture = new NodeFixture(uri)) {
			fixture.node.start();
			fixture.timeouts.advance(PatientNodes.HANDSHAKE.minusMillis(1));
			assertThat(fixture.node.status()).isEqualTo("connecting");
			fixture.timeouts.advance(Duration.ofMillis(1));
			assertThat(fixture.node.problem())
				.contains(new NodeProblem(NodeProblem.Kind.CREDENTIALS, "no credentials: the provider took too long"));
		}
	}

	private static RedisURI.Builder uri() {
		return RedisURI.builder().withHost("127.0.0.1").withPort(server.port());
	}

}
