package io.quorumlock.spring.autoconfigure.store;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.lettuce.core.RedisURI;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisAddress;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.client.RedisNodes;
import io.quorumlock.redis.connection.LettuceLeaseNode;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what an application says of its nodes when it starts.
 */

class StartupCheckTests {

	private static final int NOBODY = FreePorts.next();

	private static RedisServer server;

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class, LockAutoConfiguration.class,
				RedisLockAutoConfiguration.class))
		.withInitializer(Unhurried.withoutWaitingForNodes());

	@BeforeAll
	static void start() {
		server = RedisServer.shared();
		// The check waits for a connection for only two seconds, which may not be enough
		// for the first one of a JVM
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, RedisLockAutoConfiguration.class))
			.withInitializer(new Unhurried())
			.withPropertyValues(nodes(server.uri()))
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@AfterAll
	static void stop() {
		if (server != null) {
			server.close();
		}
	}

	@Test
	void startsAndWarnsOnce() {
		try (Warnings warnings = new Warnings(QuorumCheck.class)) {
			this.runner
				.withPropertyValues(nodes("redis://:p1anted-secret@127.0.0.1:" + NOBODY, "redis://localhost:" + NOBODY,
						server.uri()))
				.run((context) -> assertThat(context).hasNotFailed());
			assertThat(warnings.messages()).singleElement()
				.asString()
				.startsWith("Locks need 2 of the store's 3 servers, but only 1 is usable. Unusable: 127.0.0.1:" + NOBODY
						+ " (connection refused; check the host and the port), localhost:" + NOBODY
						+ " (connection refused; check the host and the port)")
				.doesNotContain("p1anted-secret");
		}
	}

	@Test
	void saysNothingIfThatIsWished() {
		try (Warnings warnings = new Warnings(QuorumCheck.class)) {
			this.runner
				.withPropertyValues("lock.startup-check=none", nodes("redis://127.0.0.1:" + NOBODY, server.uri()))
				.run((context) -> assertThat(context).hasNotFailed());
			assertThat(warnings.messages()).isEmpty();
		}
	}

	@Test
	void startsWithAQuorum() {
		try (Warnings warnings = new Warnings(QuorumCheck.class); RedisServer other = RedisServer.shared()) {
			fails().withPropertyValues(nodes("redis://127.0.0.1:" + NOBODY, server.uri(), other.uri()))
				.run((context) -> assertThat(context).hasNotFailed());
			assertThat(warnings.messages()).isEmpty();
		}
	}

	@Test
	void evenNumberOfNodesIsWarnedAbout() {
		try (Warnings warnings = new Warnings(QuorumCheck.class); RedisServer other = RedisServer.shared()) {
			this.runner.withPropertyValues(nodes(server.uri(), other.uri()))
				.run((context) -> assertThat(context).hasNotFailed());
			assertThat(warnings.messages()).singleElement()
				.asString()
				.startsWith("The store for locks has 2 servers, which tolerate no more failures than 1");
		}
	}

	@Test
	@RealTime
	void slowNodeIsWaitedFor() {
		try (RedisServer slow = RedisServer.start(); Warnings attempts = new Warnings(LettuceLeaseNode.class)) {
			slow.pause();
			CompletableFuture<Void> resumed = CompletableFuture.runAsync(() -> {
				Await.until("an attempt has failed", () -> !attempts.messages().isEmpty());
				slow.resume();
			});
			fails().withPropertyValues(nodes(slow.uri())).run((context) -> assertThat(context).hasNotFailed());
			resumed.join();
		}
	}

	@Test
	@RealTime
	void slowNodeIsNotWarnedAbout() {
		try (RedisServer slow = RedisServer.start(); Warnings warnings = new Warnings(QuorumCheck.class)) {
			slow.pause();
			this.runner.withPropertyValues(nodes(slow.uri())).run((context) -> assertThat(context).hasNotFailed());
			slow.resume();
			assertThat(warnings.messages()).isEmpty();
		}
	}

	@Test
	void unreachable() {
		refuses("connection refused", "Start the server", "redis://127.0.0.1:" + NOBODY);
	}

	@Test
	void serverWithoutWrites() {
		try (RedisServer alone = RedisServer.start("--min-replicas-to-write", "1")) {
			refuses("NOREPLICAS, the server has fewer replicas than its min-replicas-to-write",
					"Fix the problem that the reason names", alone.uri());
		}
	}

	@Test
	void wrongPassword() {
		try (RedisServer locked = RedisServer.start("--requirepass", "p1anted-right")) {
			refuses("WRONGPASS", "'lock.username' and 'lock.password'",
					"redis://:p1anted-secret@127.0.0.1:" + locked.port());
			refuses("NOAUTH", "'lock.username' and 'lock.password'", locked.uri());
		}
	}

	@Test
	void encodedColonBelongsToThePassword() {
		try (RedisServer locked = RedisServer.start("--requirepass", "p1anted:a+b")) {
			String uri = "redis://p1anted%3Aa+b@127.0.0.1:" + locked.port();
			fails().withPropertyValues(nodes(uri)).run((context) -> assertThat(context).hasNotFailed());
			assertThat(problem(uri)).doesNotContain("WRONGPASS");
		}
	}

	@Test
	void databaseThatIsNotThere() {
		refuses("no database with this number; use 0", "Fix the problem", server.uri() + "/99");
	}

	@Test
	void socketWithoutANativeTransport(@TempDir Path folder) {
		assertThat(problem("redis-socket://" + folder.resolve("redis.sock")))
			.contains("add netty-transport-native-epoll");
	}

	/** A real server says this only to other machines. */
	@Test
	void protectedMode() throws IOException {
		try (ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
			new Thread(() -> {
				while (!socket.isClosed()) {
					try (Socket client = socket.accept()) {
						client.getOutputStream()
							.write("-DENIED Redis is running in protected mode\r\n".getBytes(StandardCharsets.UTF_8));
					}
					catch (IOException ex) {
						// The test has ended
					}
				}
			}).start();
			refuses("protected mode", "", "redis://127.0.0.1:" + socket.getLocalPort());
		}
	}

	private static String problem(String uri) {
		try (QuorumLockManager locks = RedisLocks.builder()
			.nodes(uri)
			.nodeSettings(RedisNodeSettings.defaults().withPatience(TestTimeouts.LIMIT, TestTimeouts.LIMIT))
			.connect()) {
			return locks.health().toCompletableFuture().join().nodes().get(0).detail();
		}
	}

	@Test
	void missingPermissions() {
		try (RedisServer strict = RedisServer.start("--user", "app", "on", ">p1anted-secret", "+info")) {
			refuses("NOPERM", "'Permissions'", "redis://app:p1anted-secret@127.0.0.1:" + strict.port());
		}
	}

	@Test
	@RealTime
	void serverWithoutTls() {
		// It waits for the end of what it takes for a command
		refuses("check that the server supports TLS on this port", "either both sides use TLS or neither does",
				"rediss://127.0.0.1:" + server.port());
	}

	@Test
	void replica() {
		try (RedisServer master = RedisServer.start();
				RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", Integer.toString(master.port()))) {
			refuses("it is a replica", "not a replica", replica.uri());
		}
	}

	@Test
	void cluster() {
		try (RedisServer member = RedisServer.startMember(false)) {
			refuses("it is part of a Redis Cluster", "not members of a Redis Cluster", member.uri());
		}
	}

	@Test
	void eviction() {
		try (RedisServer small = RedisServer.start("--maxmemory", "100mb", "--maxmemory-policy", "allkeys-lru")) {
			refuses("maxmemory-policy allkeys-lru", "'maxmemory-policy noeviction'", small.uri());
		}
	}

	@Test
	void oneServerUnderTwoNames() {
		refuses("it is the same server as ", "Remove one of the two", server.uri(),
				"redis://localhost:" + server.port());
	}

	@Test
	void clockThatIsTooFarAhead() {
		assertThat(problems(Duration.ofHours(2))).hasSize(1).allSatisfy((node, problem) -> {
			assertThat(problem.kind()).isEqualTo(Kind.CLOCK);
			// The time that the answer takes adds to the difference
			assertThat(problem.reason()).matches("this machine's clock is 7[12]\\d\\d s ahead of the server's.*");
		});
		assertThat(problems(Duration.ofMinutes(55))).isEmpty();
		assertThat(problems(Duration.ofHours(-2))).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void everyProblemHasARemedy(Kind kind) {
		FailureAnalysis analysis = new UnusableNodesFailureAnalyzer()
			.analyze(new UnusableNodesException(1, 1, Map.of("a:1", new NodeProblem(kind, "the reason")),
					Map.of("a:1", StoreTypes.load(null).entries(List.of("redis://a:1")).get(0).type())));
		assertThat(analysis).isNotNull();
		assertThat(analysis.getDescription()).contains("The Redis server cannot be used for locks")
			.contains("a:1: the reason");
		assertThat(analysis.getAction()).containsPattern("a:1: [A-Z].{20}");
	}

	@ParameterizedTest
	@EnumSource(names = { "UNREACHABLE", "SILENT", "CREDENTIALS", "PERMISSION", "REPLICA", "REFUSED", "OTHER" })
	void remedyForADatabaseIsNotAboutRedis(Kind kind) {
		FailureAnalysis analysis = new UnusableNodesFailureAnalyzer().analyze(new UnusableNodesException(1, 1,
				Map.of("db", new NodeProblem(kind, "the reason")), Map.of("db", database())));
		assertThat(analysis.getDescription()).contains("The database cannot be used for locks", "db: the reason");
		assertThat(analysis.getAction()).contains("database").doesNotContainIgnoringCase("redis");
	}

	@Test
	void missingTablesAreNotAnsweredWithAWarning() {
		FailureAnalysis analysis = new UnusableNodesFailureAnalyzer().analyze(new UnusableNodesException(1, 1,
				Map.of("database", new NodeProblem(Kind.TABLES, "tables are missing", "create table")),
				Map.of("database", database())));
		assertThat(analysis.getAction()).contains("create table").doesNotContain("lock.startup-check");
	}

	private static StoreType database() {
		return StoreTypes.load(null).listed(List.of("datasource")).get(0);
	}

	private void refuses(String reason, String remedy, String... uris) {
		fails().withPropertyValues(nodes(uris)).run((context) -> {
			FailureAnalysis analysis = new UnusableNodesFailureAnalyzer().analyze(context.getStartupFailure());
			assertThat(analysis).isNotNull();
			assertThat(analysis.getDescription()).contains(reason).doesNotContain("p1anted-secret");
			assertThat(analysis.getAction()).contains(remedy);
			assertThat(context.getStartupFailure().toString()).doesNotContain("p1anted-secret");
		});
	}

	private static Map<String, NodeProblem> problems(Duration ahead) {

		RedisNodeSettings settings = RedisNodeSettings.defaults()
			.withNodeTimeout(TestTimeouts.NODE_TIMEOUT)
			.withPatience(TestTimeouts.LIMIT, TestTimeouts.LIMIT);
		NodeSetGuardSettings guard = NodeSetGuardSettings
			.of(RegisteredLockManager.madeByHand("clocks", "one", Duration.ofSeconds(30)), "1", 1, true);
		try (RedisNodes nodes = RedisNodes.connect(List.of(RedisAddress.of("a", RedisURI.create(server.uri()))),
				settings, guard)) {
			return new NodeInspection(settings.maxClockSkew(), Duration.ofSeconds(30), nodes.timers(), new Ahead(ahead))
				.problems(nodes.all());
		}
	}

	private ApplicationContextRunner fails() {
		return this.runner.withPropertyValues("lock.startup-check=fail");
	}

	private static String nodes(String... uris) {
		return "lock.nodes=" + String.join(",", uris);
	}

	private record Ahead(Duration time) implements Ticker {

		@Override
		public long nanos() {
			// Holds at any speed: the clock is data that is compared with the clock of
			// the node
			return Ticker.system().nanos();
		}

		@Override
		public long wallMicros() {
			// Holds at any speed: the test leaves a margin of minutes
			return Ticker.system().wallMicros() + this.time.toNanos() / 1000;
		}

	}

}
