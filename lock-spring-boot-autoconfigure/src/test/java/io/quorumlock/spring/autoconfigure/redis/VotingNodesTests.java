package io.quorumlock.spring.autoconfigure.redis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.redis.script.ServerInfo;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.actuate.LockMetricsAutoConfiguration;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.metrics.binder.LockMetrics;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the gauges by which alerts see a quorum that is lost, and a role without a
 * leader, show both, also in an application that takes no lock meanwhile.
 */
class VotingNodesTests {

	@Test
	void nodeThatIsGoneDoesNotVote() {
		try (RedisQuorum quorum = RedisQuorum.shared(3)) {
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class, LockAutoConfiguration.class,
						RedisLockAutoConfiguration.class, LockMetricsAutoConfiguration.class))
				.withBean(MeterRegistry.class, SimpleMeterRegistry::new)
				.withInitializer(new Unhurried())
				.withPropertyValues("lock.nodes=" + quorum.nodes())
				.run((context) -> {
					MeterRegistry meters = context.getBean(MeterRegistry.class);
					context.getBean(LockMetrics.class).bindTo(meters);
					assertThat(voting(meters)).isEqualTo(3);
					quorum.server(0).kill();
					quorum.server(1).kill();
					Await.until("two of three are missed", () -> voting(meters), (seen) -> seen == 1);
				});
		}
	}

	/** As with a managed Redis, whose one name leads to any of its servers. */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void serverWithReplicasIsWarnedOfUnlessThatIsAccepted(boolean accepted) {
		try (RedisServer server = RedisServer.start();
				RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", Integer.toString(server.port()));
				Warnings warnings = new Warnings(ServerInfo.class)) {
			Await.until("the replica follows", () -> replicas(server), (seen) -> seen.equals("1"));
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, RedisLockAutoConfiguration.class))
				.withInitializer(new Unhurried())
				.withPropertyValues("lock.nodes=redis://127.0.0.1:" + server.port(), "lock.allow-failover=" + accepted)
				.run((context) -> {
					assertThat(context).hasSingleBean(LockManager.class);
					context.getBean(LockManager.class).health().toCompletableFuture().join();
				});
			assertThat(replica.port()).isPositive();
			assertThat(warnings.messages()).hasSize(accepted ? 0 : 1);
		}
	}

	@Test
	void roleIsShownThoughNobodyCanLeadIt() {
		try (RedisQuorum quorum = RedisQuorum.shared(3)) {
			quorum.server(0).kill();
			quorum.server(1).kill();
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, DataRedisAutoConfiguration.class,
						LockAutoConfiguration.class, RedisLockAutoConfiguration.class,
						LockMetricsAutoConfiguration.class))
				.withBean(MeterRegistry.class, SimpleMeterRegistry::new)
				.withBean(Reports.class)
				.withInitializer(Unhurried.withoutWaitingForNodes())
				.withPropertyValues("lock.nodes=" + quorum.nodes())
				.run((context) -> {
					context.publishEvent(new ApplicationReadyEvent(new SpringApplication(), new String[0],
							context.getSourceApplicationContext(), Duration.ZERO));
					assertThat(context.getBean(MeterRegistry.class)
						.get("lock.leader.status")
						.tag("role", "reports")
						.gauge()
						.value()).isZero();
				});
		}
	}

	private static String replicas(RedisServer server) {
		try {
			return String.valueOf(server.info().get("connected_slaves"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static double voting(MeterRegistry meters) {
		return meters.get("lock.nodes.voting").gauge().value();
	}

	/**
	 * Work of a leader.
	 */
	static class Reports {

		@LeaderOnly("reports")
		void write() {
		}

	}

}
