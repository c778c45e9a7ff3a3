package io.quorumlock.redis.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import javax.net.ssl.SSLServerSocketFactory;

import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.Operation;
import io.quorumlock.redis.script.ServerError;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What keeps a node from being used is told so that somebody can change it.
 */
class NodeProblemTests {

	/** A server on which tests may change the rights of the user {@code app}. */
	private static RedisServer withUser;

	@BeforeAll
	static void start() {
		withUser = RedisServer.start();
	}

	@AfterAll
	static void stop() {
		if (withUser != null) {
			withUser.close();
		}
	}

	@Test
	void tooManyClients() {
		try (RedisServer server = RedisServer.start();
				StatefulRedisConnection<String, String> first = TestClient.connect(server)) {
			first.sync().configSet("maxclients", "1");
			assertThat(problem(server.uri())).isEqualTo(new NodeProblem(Kind.REFUSED,
					"refused: the server has reached its maxclients limit; raise that limit"));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "SCRIPT", "EVALSHA", "INFO" })
	void commandThatIsSwitchedOff(String command) {
		try (RedisServer server = RedisServer.start("--rename-command", command, "")) {
			assertThat(problem(server.uri()))
				.isEqualTo(new NodeProblem(Kind.REFUSED, "refused: the server does not know the command " + command
						+ ", which may have been renamed or disabled; enable it on the server"));
		}
	}

	@Test
	void serverThatRunsNoScripts() {
		assertThat(ServerError.read("ERR This instance has Lua scripting support disabled").reason())
			.endsWith("start Garnet with --lua and --lua-transaction-mode");
	}

	@Test
	void otherRefusalKeepsTheWordsOfTheServerButNotWhatItQuotes() {
		assertThat(ServerError.read("ERR this plan allows no 'AUTH' 'p1anted'").reason())
			.isEqualTo("refused: ERR this plan allows no");
		assertThat(ServerError.read("LOADING Redis is loading the dataset in memory").kind())
			.isEqualTo(Kind.UNREACHABLE);
	}

	@Test
	void serverThatIsDownBehindAProxyIsNoProblemOfTls() {
		try (RedisServer server = RedisServer.start();
				FaultProxy network = FaultProxy.start(server.port());
				NodeFixture fixture = new NodeFixture(network.redisUri()).connected()) {
			CompletableFuture<NodeProblem> problem = new CompletableFuture<>();
			fixture.node.onReconnectFailed(() -> problem.complete(fixture.node.problem().orElseThrow()));
			server.kill();
			Await.until("an attempt has failed", () -> {
				fixture.timeouts.advance(Duration.ofMillis(10));
				return problem.isDone();
			});
			assertThat(problem.join().kind()).isNotEqualTo(Kind.TLS);
		}
	}

	@Test
	void commandThatTheUserMayNotRun() {
		assertThat(problemOf("~lock:*", "+script|load")).isEqualTo(
				new NodeProblem(Kind.PERMISSION, "refused: NOPERM, the user may not run INFO; grant that in its ACL"));
		assertThat(problemOf("~lock:*", "+info", "+script|load")).isEqualTo(new NodeProblem(Kind.PERMISSION,
				"refused: NOPERM, the user may not run EVALSHA; grant that in its ACL"));
	}

	@Test
	void keysThatTheUserMayNotUse() {
		assertThat(problemOf("~other:*", "+info", "+script|load", "+evalsha"))
			.isEqualTo(new NodeProblem(Kind.PERMISSION,
					"refused: NOPERM, the user lacks permissions on the keys lock:*; grant that in its ACL"));
	}

	@Test
	void commandThatTheUserMayNotRunWithinTheScript() {
		try (NodeFixture fixture = new NodeFixture(
				userWith("~lock:*", "+info", "+script|load", "+evalsha", "+time", "+hget"))) {
			fixture.node.start().toCompletableFuture().join();
			assertThat(fixture.answers(new Operation.QueryStatus(0))).containsExactly(new Answer.Failed(
					"refused: NOPERM, the user lacks permissions on the keys lock:*; grant that in its ACL"));
		}
		// Redis names the command since version 7
		assertThat(problemOf("~lock:*", "+info", "+script|load", "+evalsha", "+time")).isIn(
				new NodeProblem(Kind.PERMISSION, "refused: NOPERM, the user may not run HGET; grant that in its ACL"),
				new NodeProblem(Kind.PERMISSION,
						"refused: NOPERM, the user lacks permissions on the keys lock:*; grant that in its ACL"));
	}

	private static NodeProblem problemOf(String... rights) {
		return problem(userWith(rights));
	}

	/** Gives the user these rights and no others, and returns the URI that logs in. */
	private static String userWith(String... rights) {
		withUser.execute("ACL SETUSER app reset on >p1anted " + String.join(" ", rights));
		return "redis://app:p1anted@127.0.0.1:" + withUser.port();
	}

	@Test
	void serverWithoutTls() {
		try (RedisServer server = RedisServer.shared()) {
			assertThat(problemWithoutAnAnswer("rediss://127.0.0.1:" + server.port())).isEqualTo(new NodeProblem(
					Kind.SILENT, "no answer in time to a TLS handshake: the server, the network or this machine "
							+ "may be slow; if it never answers, check that the server supports TLS on this port"));
		}
	}

	@Test
	void serverThatHangs() {
		try (RedisServer server = RedisServer.shared(); FaultProxy network = FaultProxy.start(server.port())) {
			network.stall();
			assertThat(problemWithoutAnAnswer(network.redisUri())).isEqualTo(NodeProblem.silent("no answer in time"));
		}
	}

	@Test
	void serverWithNothingButTls() throws IOException {
		try (ServerSocket server = SSLServerSocketFactory.getDefault()
			.createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Thread thread = new Thread(() -> endFirst(server));
			thread.start();
			assertThat(problem("redis://127.0.0.1:" + server.getLocalPort())).isEqualTo(NodeProblem
				.unreachable("the connection ended as soon as it was made: the server may be down behind a proxy, "
						+ "or it may be in protected mode, or accept only TLS on this port"));
		}
	}

	private static void endFirst(ServerSocket server) {
		try (Socket first = server.accept()) {
			first.getInputStream().read();
		}
		catch (IOException ex) {
			// What it has read is no TLS
		}
	}

	private static NodeProblem problem(String uri) {
		return problem(uri, PatientNodes.settings());
	}

	/** The timeout can be short, because the answer would never come. */
	private static NodeProblem problemWithoutAnAnswer(String uri) {
		return problem(uri, PatientNodes.settings().withPatience(Duration.ofMillis(100), PatientNodes.SILENCE));
	}

	private static NodeProblem problem(String uri, RedisNodeSettings settings) {
		try (NodeFixture fixture = new NodeFixture(RedisURI.create(uri), settings)) {
			fixture.node.start().toCompletableFuture().join();
			assertThat(fixture.node.connected()).isFalse();
			return fixture.node.problem().orElseThrow();
		}
	}

}
