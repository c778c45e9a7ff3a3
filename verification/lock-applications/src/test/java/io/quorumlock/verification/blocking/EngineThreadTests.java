package io.quorumlock.verification.blocking;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.quorumlock.spring.autoconfigure.redis.GeneratedCertificate;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisSentinel;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that nothing blocks the engine's thread while real servers fail, and that a log
 * that has stalled costs neither a lease nor a call.
 */
@RealTime
class EngineThreadTests {

	/** The bundled Redis was built without TLS. */
	private static final String REDIS_WITH_TLS = "redis-server-7";

	private static final String[] USER = { "--user", "shop", "on", ">" + WatchedShop.PASSWORD, "~*", "&*", "+@all" };

	@TempDir
	private Path directory;

	private ChildJvm shop;

	@AfterEach
	void discard() {
		if (this.shop != null) {
			this.shop.discard();
		}
	}

	@Test
	void nothingBlocksOnAQuorumWithNamesAndPasswords() {
		try (RedisQuorum quorum = RedisQuorum.start(3, USER);
				FaultProxy proxy = FaultProxy.start(quorum.server(2).port())) {
			String login = "redis://shop:" + WatchedShop.PASSWORD + "@localhost:";
			start("jdbc", "lock.nodes=" + login + quorum.server(0).port() + "," + login + quorum.server(1).port() + ","
					+ login + proxy.port(), "logging.level.io.quorumlock=debug");
			workWith(3);
			quorum.server(0).kill();
			workWith(2);
			quorum.server(0).restart();
			workWith(3);
			quorum.server(1).pause();
			workWith(2);
			quorum.server(1).resume();
			workWith(3);
			proxy.reset();
			workWith(3);
			loseLockAndRole();
			quorum.server(0).kill();
			quorum.server(1).kill();
			awaitVoting(1);
			assertThatNothingHasBlocked();
		}
	}

	@Test
	@Installed(REDIS_WITH_TLS)
	void nothingBlocksWithTlsAndACredentialsProvider() throws Exception {
		GeneratedCertificate certificate = GeneratedCertificate.create(this.directory, "redis", "dns:localhost");
		int port = FreePorts.next();
		List<String> options = new ArrayList<>(
				List.of("--tls-port", Integer.toString(port), "--tls-auth-clients", "no", "--tls-cert-file",
						certificate.certificate().toString(), "--tls-key-file", certificate.key().toString()));
		options.addAll(List.of(USER));
		try (RedisServer server = RedisServer.start(RedisBinary.installed(REDIS_WITH_TLS).orElseThrow(),
				options.toArray(String[]::new))) {
			start("jdbc", "spring.data.redis.host=localhost", "spring.data.redis.port=" + port,
					"spring.data.redis.ssl.bundle=redis", "shop.provides-credentials=true",
					"spring.ssl.bundle.pem.redis.truststore.certificate=" + certificate.certificate().toUri());
			workWith(1);
			server.kill();
			awaitVoting(0);
			server.restart();
			workWith(1);
			assertThatNothingHasBlocked();
		}
	}

	@Test
	void nothingBlocksWhileASentinelIsDown() {
		try (RedisServer server = RedisServer.start();
				RedisSentinel first = RedisSentinel.watch("locks", server, 0);
				RedisSentinel second = RedisSentinel.watch("locks", server, 0)) {
			first.kill();
			start("jdbc", "spring.data.redis.sentinel.master=locks", "lock.allow-failover=true",
					"spring.data.redis.sentinel.nodes=" + first.address() + "," + second.address());
			workWith(1);
			server.kill();
			awaitVoting(0);
			server.restart();
			workWith(1);
			assertThatNothingHasBlocked();
		}
	}

	@Test
	void nothingBlocksOnPostgres() {
		try (PostgresServer server = PostgresServer.start()) {
			start("redis", "spring.datasource.url=" + server.url(), "logging.level.io.quorumlock=debug");
			workWith(1);
			server.crash();
			awaitVoting(0);
			server.restart();
			workWith(1);
			loseLockAndRole();
			assertThatNothingHasBlocked();
		}
	}

	@Test
	void stalledLogCostsNeitherLeaseNorCallOnAQuorum() {
		try (RedisQuorum quorum = RedisQuorum.start(3)) {
			start("jdbc", "lock.nodes=" + quorum.nodes());
			workWith(3);
			stallLogAnd(quorum.server(0)::kill, 2);
		}
	}

	@Test
	void stalledLogCostsNeitherLeaseNorCallOnPostgres() {
		try (PostgresServer server = PostgresServer.start()) {
			start("redis", "spring.datasource.url=" + server.url());
			workWith(1);
			stallLogAnd(() -> server.query("select pg_terminate_backend(pid) from pg_stat_activity "
					+ "where backend_type = 'client backend' and pid <> pg_backend_pid()"), 1);
		}
	}

	private void stallLogAnd(Runnable fault, int voting) {
		tell("keep");
		tell("stall");
		fault.run();
		Await.sparinglyUntil("a line is stuck", () -> ask("stalled"), "true"::equals);
		// There are three renewals in a lease time, so these outlast it
		int enough = Integer.parseInt(ask("renewals")) + 5 * voting;
		Await.sparinglyUntil("the renewals go on", () -> Integer.parseInt(ask("renewals")), (seen) -> seen >= enough);
		workWith(voting);
		assertThat(ask("held")).isEqualTo("true");
	}

	private void loseLockAndRole() {
		tell("keep");
		tell("force");
		Await.sparinglyUntil("the lock is lost", () -> ask("held"), "false"::equals);
		tell("resign");
		tell("work");
	}

	private void assertThatNothingHasBlocked() {
		assertThat(ask("findings").replace(";", "\n")).isEmpty();
		tell("block");
		assertThat(ask("findings")).as("what the detector makes of a task that blocks")
			.contains("LockSupport.parkNanos");
		tell("close");
		assertThat(ask("findings").replace(";", "\n")).as("at shutdown").isEmpty();
	}

	private void workWith(int voting) {
		awaitVoting(voting);
		tell("work");
	}

	private void awaitVoting(int nodes) {
		Await.sparinglyUntil(nodes + " nodes vote", () -> ask("voting"), Integer.toString(nodes)::equals);
	}

	private void tell(String command) {
		assertThat(ask(command)).isEqualTo("done");
	}

	private String ask(String question) {
		String reply = this.shop.ask(question);
		assertThat(reply).startsWith(WatchedShop.ANSWER);
		return reply.substring(WatchedShop.ANSWER.length());
	}

	/** Starts the application without Spring Boot's support for the given store. */
	private void start(String without, String... properties) {
		String unwanted = ImportCandidates.load(AutoConfiguration.class, getClass().getClassLoader())
			.getCandidates()
			.stream()
			.filter((name) -> name.matches("(?!io.quorumlock).*\\.(" + without
					+ "|mongodb|r2dbc|kafka|rabbitmq|amqp|jms|activemq|awspring|druid|flyway|liquibase)\\..*"))
			.collect(Collectors.joining(","));
		this.shop = ChildJvm.of(WatchedShop.class)
			.options(ChildJvm.QUICK)
			.options(BlockingDetector.OPTIONS)
			.properties(List.of("spring.application.name=shop", "spring.autoconfigure.exclude=" + unwanted,
					"logging.config=classpath:io/quorumlock/verification/histories/logback.xml",
					"spring.docker.compose.enabled=false", "spring.task.scheduling.pool.size=2",
					"lock.lease-time=" + WatchedShop.LEASE_TIME, "lock.restart-guard=" + WatchedShop.LEASE_TIME,
					"lock.audit.type=file", "lock.audit.file=" + this.directory.resolve("audit")))
			.properties(List.of(properties))
			.start("shop", EngineThreadTests::isLogLine);
	}

	private static boolean isLogLine(String line) {
		if (line.startsWith(WatchedShop.ANSWER)) {
			return false;
		}
		if (!line.contains(" DEBUG ")) {
			System.out.println(line);
		}
		return true;
	}

}
