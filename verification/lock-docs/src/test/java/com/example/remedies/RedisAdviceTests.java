package com.example.remedies;

import java.time.Duration;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.LockScope;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.function.ThrowingSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the settings that protect locks and checkpoints when Redis loses data. */
@RealTime
@ExtendWith(OutputCaptureExtension.class)
class RedisAdviceTests {

	private static final LeaseRequest STOCK = LeaseRequest.of(LockName.of("stock").in(LockScope.GLOBAL));

	@ParameterizedTest
	@CsvSource({ "no, false", "yes, true" })
	void checkpointSurvivesACrashOnlyWithAppendOnly(String appendOnly, boolean survives) {
		try (RedisServer redis = RedisServer.start("--appendonly", appendOnly)) {
			ApplicationContextRunner instance = application("shop", redis.uri(), "lock.restart-guard=0");
			instance.run((context) -> {
				try (Lease lease = context.getBean(LockManager.class).acquire(STOCK)) {
					lease.checkpoint("page").save("17", Duration.ofDays(1));
				}
			});
			redis.kill();
			redis.restart();
			instance.run((context) -> {
				try (Lease lease = context.getBean(LockManager.class).acquire(STOCK)) {
					assertThat(lease.checkpoint("page").read().isPresent()).isEqualTo(survives);
				}
			});
		}
	}

	/**
	 * The holder is cut off, so that it cannot register its lock again. The other
	 * application starts after the loss, so that it knows only its own guard.
	 */
	@ParameterizedTest
	@CsvSource({ "1h, 3s, true", "10s, 10s, false" })
	void globalLockIsHeldTwiceUnlessBothApplicationsHaveTheLongerGuard(String holdersLease, String othersGuard,
			boolean heldTwice) {
		try (RedisServer redis = RedisServer.start(); FaultProxy proxy = FaultProxy.start(redis.port())) {
			redis.letVote();
			ApplicationContextRunner shop = application("shop", proxy.redisUri(), "lock.lease-time=" + holdersLease,
					"lock.node-timeout=1s");
			ApplicationContextRunner warehouse = application("warehouse", redis.uri(), "lock.lease-time=3s",
					"lock.node-timeout=300ms", "lock.restart-guard=" + othersGuard);
			shop.run((holder) -> {
				Lease former = holder.getBean(LockManager.class).acquire(STOCK);
				proxy.stall();
				redis.flushAll();
				warehouse.run((other) -> {
					Lease next = other.getBean(LockManager.class).acquire(STOCK);
					assertThat(former.isHeld()).isEqualTo(heldTwice);
					next.release();
				});
				proxy.heal();
				former.release();
			});
		}
	}

	/**
	 * A replica that has never received the data of the locks shows only by its backlog
	 * that it was promoted. Without that sign, it looks like a server that has been
	 * running for longer than the guard, and has lost nothing.
	 */
	@ParameterizedTest
	@CsvSource({ "1, false", "3600, true" })
	void promotedReplicaIsQuarantinedOnlyWhileItKeepsItsBacklog(String seconds, boolean quarantined,
			CapturedOutput log) {
		try (RedisServer primary = RedisServer.start("--repl-diskless-sync-delay", "0");
				RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", String.valueOf(primary.port()),
						"--repl-backlog-ttl", seconds)) {
			Await.until("the replica follows", () -> primary.execute("WAIT 1 100").equals(":1"));
			replica.execute("REPLICAOF NO ONE");
			// The test kit has written this key
			replica.execute("DEL lock:{0}:v1");
			Await.until("it is older than the guard", () -> Integer.parseInt(info(replica, "uptime_in_seconds")) > 5);
			Await.until("a short backlog has ended",
					() -> quarantined || info(replica, "repl_backlog_active").equals("0"));
			application("shop", replica.uri(), "lock.lease-time=3s", "lock.node-timeout=300ms")
				.run((context) -> context.getBean(LockManager.class).acquire(STOCK).release());
			assertThat(log.getAll().contains("may have forgotten locks")).isEqualTo(quarantined);
		}
	}

	private static String info(RedisServer server, String field) {
		return ThrowingSupplier.of(server::info).get().getOrDefault(field, "");
	}

	private static ApplicationContextRunner application(String name, String redis, String... properties) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, RedisLockAutoConfiguration.class))
			.withPropertyValues(TestTimeouts.properties())
			.withPropertyValues("spring.application.name=" + name, "lock.nodes=" + redis)
			.withPropertyValues(properties);
	}

}
