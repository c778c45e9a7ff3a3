package io.quorumlock.spring.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for an application whose real store takes several node timeouts for every
 * request.
 */
class DelayedStoreTests {

	private static final Duration DELAY = Duration.ofMillis(30);

	/** More than a database has room for at once. */
	private static final int BURST = 1500;

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, JdbcLockAutoConfiguration.class,
				RedisLockAutoConfiguration.class, LockAutoConfiguration.class))
		.withBean(Reports.class)
		.withPropertyValues(TestTimeouts.properties())
		.withPropertyValues("spring.application.name=delayed", "lock.node-timeout=10ms", "lock.restart-guard=0",
				"lock.startup-check=none");

	private final ApplicationContextRunner patient = this.runner
		.withPropertyValues("lock.store-timeout=" + TestTimeouts.LIMIT);

	@Test
	void callsOnRedisAreSlowButSucceed() {
		try (RedisServer server = RedisServer.shared(); FaultProxy proxy = FaultProxy.start(server.port())) {
			this.patient.withPropertyValues("lock.nodes=" + proxy.redisUri())
				.run((context) -> callsSucceed(context, proxy));
		}
	}

	@Test
	void callsOnPostgresAreSlowButSucceed() {
		try (PostgresDatabase database = PostgresDatabase.create();
				FaultProxy proxy = FaultProxy.start(database.port())) {
			this.patient.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
				.withPropertyValues("spring.datasource.username=postgres",
						"spring.datasource.url=jdbc:postgresql://127.0.0.1:" + proxy.port() + "/" + database.name())
				.run((context) -> callsSucceed(context, proxy));
		}
	}

	@Test
	void nodeTimeoutAloneRemainsTheLimitOfACall() {
		try (RedisServer server = RedisServer.shared(); FaultProxy proxy = FaultProxy.start(server.port())) {
			this.runner.withPropertyValues("lock.nodes=" + proxy.redisUri()).run((context) -> {
				awaitConnection(context);
				proxy.stall();
				assertThatExceptionOfType(QuorumUnavailableException.class)
					.isThrownBy(context.getBean(Reports.class)::send)
					.withMessageNotContaining("lock.store-timeout");
				proxy.heal();
			});
		}
	}

	private static void callsSucceed(ApplicationContext context, FaultProxy proxy) throws InterruptedException {
		awaitConnection(context);
		LockManager locks = context.getBean(LockManager.class);
		try (Lease held = locks.acquire(LeaseRequest.of("held"))) {
			proxy.delay(DELAY);
			assertThat(context.getBean(Reports.class).send()).isEqualTo("sent");
			List<CompletableFuture<Integer>> calls = IntStream.range(0, BURST)
				.mapToObj((key) -> locks
					.executeAsync(LeaseRequest.of("orders", "" + key),
							(lease) -> CompletableFuture.completedFuture(key))
					.toCompletableFuture())
				.toList();
			assertThat(calls.stream().map(CompletableFuture::join).distinct()).hasSize(BURST);
			assertThat(locks.health().toCompletableFuture().join().hasQuorum()).isTrue();
			assertThat(held.isHeld()).isTrue();
			proxy.heal();
		}
	}

	private static void awaitConnection(ApplicationContext context) {
		LockManager locks = context.getBean(LockManager.class);
		Await.until("the store is connected",
				() -> ((QuorumLockManager) locks).engine().monitor().nodes().get(0).connected());
	}

	static class Reports {

		@DistributedLock(name = "report", onContention = OnContention.SKIP)
		String send() {
			return "sent";
		}

	}

}
