package io.quorumlock.spring.autoconfigure.redis;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.status.NodeStatistics;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.util.function.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Provokes the faults that an operator can meet on one of three Redis nodes. The log has
 * to name the cause and to say that locks still work, and its remedy has to help.
 */
@Tag("gate")
class QuorumLogTests {

	private final RedisQuorum others = RedisQuorum.start(2);

	/** Turns on the loggers of the engine, which the tests otherwise silence. */
	private final RecordedLog engine = new RecordedLog("io.quorumlock.quorum");

	private final RecordedLog log = new RecordedLog("io.quorumlock");

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, LockAutoConfiguration.class,
				RedisLockAutoConfiguration.class))
		.withInitializer(Unhurried.withoutWaitingForNodes())
		// With a store timeout, as by default, a node is probed until it answers again
		.withPropertyValues("spring.application.name=shop", "lock.restart-guard=0",
				"lock.store-timeout=" + TestTimeouts.NODE_TIMEOUT);

	private int calls;

	@AfterEach
	void close() {
		this.log.close();
		this.engine.close();
		this.others.close();
	}

	static Stream<Fault> faultsOfARunningServer() {
		return Stream.of(new Fault("Check that it is running", RedisServer::kill, RedisServer::restart),
				Fault.of("raise its maxmemory", "CONFIG SET maxmemory 1", "CONFIG SET maxmemory 0"),
				Fault.of("repair the missing replicas", "CONFIG SET min-replicas-to-write 1",
						"CONFIG SET min-replicas-to-write 0"),
				Fault.of("may not run EVALSHA; grant that in its ACL", "ACL SETUSER default -evalsha",
						"ACL SETUSER default +evalsha"),
				Fault.of("connect to a primary server", "REPLICAOF 127.0.0.1 " + FreePorts.next(), "REPLICAOF NO ONE"),
				new Fault("check its disk", QuorumLogTests::breakDisk, QuorumLogTests::repairDisk),
				new Fault("stop it with SCRIPT KILL", QuorumLogTests::keepBusy,
						(server) -> server.execute("SCRIPT KILL")));
	}

	static Stream<Fault> faultsAtTheStart() {
		return Stream.of(new Fault("check the host and the port", RedisServer::kill, RedisServer::restart),
				new Fault("set the credentials", (server) -> server.execute("CONFIG SET requirepass p1anted"),
						RedisServer::restart),
				Fault.of("may not run INFO; grant that in its ACL", "ACL SETUSER default -info",
						"ACL SETUSER default +info"),
				new Fault("set it to noeviction", (server) -> {
					server.execute("CONFIG SET maxmemory-policy allkeys-lru");
					server.execute("CONFIG SET maxmemory 100mb");
				}, (server) -> server.execute("CONFIG SET maxmemory-policy noeviction")),
				Fault.of("it is a replica", "REPLICAOF 127.0.0.1 " + FreePorts.next(), "REPLICAOF NO ONE"),
				Fault.of("delete it if no other application uses it", "SET lock:{0}:v1 other", "DEL lock:{0}:v1"));
	}

	@ParameterizedTest
	@MethodSource("faultsOfARunningServer")
	void faultOfARunningServerIsNamedAndItsRemedyHelps(Fault fault) {
		try (RedisServer server = RedisServer.start()) {
			with(server.uri()).run((context) -> {
				awaitVotesOfAll(context);
				fault.provoke().accept(server);
				assertThat(awaitWarning(context, fault.advice())).contains("Locks still work, because 2 of the 3");
				Await.until("the meters show it", () -> usableNodes(context), (usable) -> usable == 2);
				fault.remedy().accept(server);
				awaitVotesOfAll(context);
				assertThat(this.log.warnings()).noneMatch((line) -> line.contains("lock store"))
					.allMatch((line) -> !line.contains("ACL") || fault.advice().contains("ACL"));
			});
		}
	}

	@ParameterizedTest
	@MethodSource("faultsAtTheStart")
	void faultAtTheStartIsNamedAndItsRemedyHelps(Fault fault) {
		try (RedisServer server = RedisServer.start()) {
			fault.provoke().accept(server);
			with(server.uri()).run((context) -> {
				assertThat(awaitWarning(context, fault.advice())).startsWith("The lock node").contains("Locks ");
				fault.remedy().accept(server);
			});
			with(server.uri()).run(this::awaitVotesOfAll);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@RealTime
	void serverWithFullMemoryStaysUnusableOnAnIdleInstanceUntilItIsRepaired(boolean rollCall) {
		try (RedisServer server = RedisServer.start()) {
			server.letVoteWithRollCall();
			this.others.servers().forEach(RedisServer::letVoteWithRollCall);
			String[] times = { "lock.restart-guard=30s", "lock.lease-time=30s", "lock.node-timeout=2s",
					"lock.roll-call=" + rollCall };
			with(server.uri()).withPropertyValues(times).run((context) -> {
				awaitVotesOfAll(context);
				server.execute("CONFIG SET maxmemory 1");
				awaitWarning(context, "raise its maxmemory");
				server.execute("CLIENT KILL TYPE pubsub");
				// Heartbeats succeed in this time, and no call is refused
				Thread.sleep(25_000);
				assertThat(usableNodes(context)).isEqualTo(2);
				server.execute("CONFIG SET maxmemory 0");
				Await.until("the meters show the repair", () -> usableNodes(context), (usable) -> usable == 3);
			});
		}
	}

	@Test
	void firstStartOnNewServersLogsNoWarning() {
		try (RedisServer server = RedisServer.start()) {
			// The test kit has made them look used
			Stream.concat(Stream.of(server), this.others.servers().stream())
				.forEach((each) -> each.execute("DEL lock:{0}:v1"));
			with(server.uri()).withPropertyValues("lock.restart-guard=2d").run((context) -> {
				Await.until("all have answered",
						() -> context.getBean(QuorumLockManager.class).health().toCompletableFuture().join().nodes(),
						(nodes) -> nodes.stream().allMatch((node) -> node.detail().startsWith("is new, and grants")));
				Await.until("the wait is logged", this.log::lines,
						(lines) -> lines.stream().anyMatch((line) -> line.startsWith("INFO Locks will be granted in")));
				assertThat(this.log.warnings()).noneMatch((line) -> line.contains("quarantine"));
				assertThat(this.log.lines()).noneMatch((line) -> line.contains("roll call"));
			});
		}
	}

	@Test
	void serverThatIsDownBehindASidecarIsNoProblemOfTheScheme() {
		try (RedisServer server = RedisServer.start(); FaultProxy sidecar = FaultProxy.start(server.port())) {
			server.kill();
			with(sidecar.redisUri()).run((context) -> {
				assertThat(awaitWarning(context, "may be down behind a proxy")).doesNotContain("rediss");
				server.restart();
				awaitVotesOfAll(context);
			});
		}
	}

	@Test
	void membersOfOneClusterGetTheSameAdviceWithAndWithoutFailover() {
		try (RedisServer first = RedisServer.startMember(true); RedisServer second = RedisServer.startMember(false)) {
			second.execute("CLUSTER MEET 127.0.0.1 " + first.port());
			String advice = "list independent servers in lock.nodes, or list only one member of the cluster";
			ApplicationContextRunner both = this.runner.withPropertyValues(nodes(first.uri(), second.uri()));
			both.run((context) -> awaitWarning(advice + " and accept that risk with lock.allow-failover"));
			both.withPropertyValues("lock.allow-failover=true")
				.run((context) -> assertThat(awaitWarning("the same Redis Cluster")).contains(advice));
			this.runner.withPropertyValues(nodes(second.uri()), "lock.allow-failover=true")
				.run(RedisApplication::locks);
		}
	}

	@ParameterizedTest
	@CsvSource({ "TLSv1.3, false", "TLSv1.2, false", "TLSv1.3, true", "TLSv1.2, true" })
	@Installed(TlsTests.PROGRAM)
	void clientCertificateThatIsMissingOrRefusedIsNamed(String protocol, boolean hasOne, @TempDir Path directory)
			throws Exception {
		GeneratedCertificate right = GeneratedCertificate.create(directory, "right", "ip:127.0.0.1");
		// With the name of the trusted issuer, so that Java presents it
		GeneratedCertificate forged = GeneratedCertificate.create(Files.createDirectory(directory.resolve("other")),
				"right", "ip:127.0.0.1");
		int port = FreePorts.next();
		try (RedisServer server = RedisServer.start(RedisBinary.installed(TlsTests.PROGRAM).orElseThrow(), "--tls-port",
				Integer.toString(port), "--tls-protocols", protocol, "--tls-cert-file", right.certificate().toString(),
				"--tls-key-file", right.key().toString(), "--tls-ca-cert-file", right.certificate().toString())) {
			assertThat(server.isRunning()).isTrue();
			ApplicationContextRunner trusting = with("rediss://127.0.0.1:" + port + "?ssl-bundle=locks")
				.withPropertyValues(
						"spring.ssl.bundle.pem.locks.truststore.certificate=" + right.certificate().toUri());
			(hasOne ? trusting.withPropertyValues(keystore(forged)) : trusting).run((context) -> awaitWarning(context,
					hasOne ? "has refused the client certificate" : "the server demands a client certificate"));
			assertThat(this.log.warnings()).noneMatch((line) -> line.contains("the server's certificate"));
			trusting.withPropertyValues(keystore(right)).run(this::awaitVotesOfAll);
		}
	}

	private static String[] keystore(GeneratedCertificate client) {
		return new String[] { "spring.ssl.bundle.pem.locks.keystore.certificate=" + client.certificate().toUri(),
				"spring.ssl.bundle.pem.locks.keystore.private-key=" + client.key().toUri() };
	}

	private ApplicationContextRunner with(String third) {
		List<String> uris = new ArrayList<>(this.others.uris());
		uris.add(third);
		return this.runner.withPropertyValues(nodes(uris.toArray(String[]::new)));
	}

	private static String nodes(String... uris) {
		return "lock.nodes=" + String.join(",", uris);
	}

	/** Takes locks until the warning is there. None of these calls may fail. */
	private String awaitWarning(ApplicationContext context, String phrase) {
		Await.sparinglyUntil("a warning says '" + phrase + "'", () -> {
			acquire(context).close();
			return this.log.warnings().stream().anyMatch((line) -> line.contains(phrase));
		});
		return awaitWarning(phrase);
	}

	private String awaitWarning(String phrase) {
		Await.until("a warning says '" + phrase + "'", this.log::warnings,
				(lines) -> lines.stream().anyMatch((line) -> line.contains(phrase)));
		return this.log.warnings().stream().filter((line) -> line.contains(phrase)).findFirst().orElseThrow();
	}

	private void awaitVotesOfAll(ApplicationContext context) {
		Await.sparinglyUntil("all nodes grant a lock", () -> {
			try (Lease lease = acquire(context)) {
				return context.getBean(QuorumLockManager.class)
					.engine()
					.monitor()
					.queryOwner(lease.lock())
					.toCompletableFuture()
					.join()
					.stream()
					.allMatch((report) -> lease.fencingToken().equals(report.token()));
			}
		});
	}

	private static long usableNodes(ApplicationContext context) {
		return context.getBean(QuorumLockManager.class)
			.engine()
			.monitor()
			.nodes()
			.stream()
			.filter(NodeStatistics::connected)
			.count();
	}

	private Lease acquire(ApplicationContext context) {
		return context.getBean(QuorumLockManager.class)
			.acquireAsync(LeaseRequest.of("orders", "key-" + ++this.calls))
			.toCompletableFuture()
			.join();
	}

	private static void breakDisk(RedisServer server) throws Exception {
		server.execute("CONFIG SET save \"3600 1\"");
		// No snapshot can be written where a folder is
		Files.createDirectory(server.directory().resolve("dump.rdb"));
		server.execute("BGSAVE");
	}

	private static void repairDisk(RedisServer server) throws Exception {
		Files.delete(server.directory().resolve("dump.rdb"));
		server.execute("SAVE");
	}

	private static void keepBusy(RedisServer server) {
		server.execute("CONFIG SET lua-time-limit 10");
		// The script ends with an error when it is killed
		CompletableFuture.runAsync(() -> server.execute("EVAL \"while true do end\" 0"),
				(task) -> new Thread(task).start());
	}

	/** A fault, the advice that the log has to give, and how an operator follows it. */
	record Fault(String advice, ThrowingConsumer<RedisServer> provoke, ThrowingConsumer<RedisServer> remedy) {

		static Fault of(String advice, String command, String remedy) {
			return new Fault(advice, (server) -> server.execute(command), (server) -> server.execute(remedy));
		}

		@Override
		public String toString() {
			return this.advice;
		}

	}

}
