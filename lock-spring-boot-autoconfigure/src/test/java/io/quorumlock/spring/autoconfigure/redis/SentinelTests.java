package io.quorumlock.spring.autoconfigure.redis;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.QuarantineCause;
import io.quorumlock.event.LockEvent;
import io.quorumlock.event.LockListener;
import io.quorumlock.event.NodeEvent;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.RedisSentinel;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a node that may fail over: behind a real Sentinel, a Redis Cluster, or one of
 * several replicas.
 */
class SentinelTests {

	private static final LeaseRequest ORDER = LeaseRequest.of("orders", "42");

	/** Short, because the test waits for the end of a lease and of the restart guard. */
	private static final Duration LEASE_TIME = Duration.ofSeconds(2);

	/** How long the quarantine allows for Sentinel to demote the former master. */
	private static final Duration DEMOTION = Duration.ofSeconds(15);

	private final List<LockEvent> events = new CopyOnWriteArrayList<>();

	@Test
	@RealTime
	@SuppressWarnings("try")
	void newMasterGrantsAfterTheRestartGuard() {
		try (RedisServer master = RedisServer.start();
				RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", Integer.toString(master.port()));
				RedisSentinel sentinel = RedisSentinel.watch("shop", master);
				RecordedLog log = new RecordedLog(RedisStoreConnector.class.getName())) {
			runner(sentinel).run((context) -> {
				assertThat(log.lines()).singleElement().asString().startsWith("INFO").contains("can lose locks");
				LockManager locks = context.getBean(LockManager.class);
				Lease lease = locks.acquire(ORDER);

				master.kill();
				// In this order: a holder that reaches the new master in time keeps its
				// lease
				Await.until("the lease is lost", () -> !lease.isHeld());
				sentinel.replaceDeadMasterBy(replica);
				AtomicLong token = new AtomicLong();
				Await.until("the new master grants", () -> token.updateAndGet((none) -> tokenOf(locks)),
						(seen) -> seen > 0);
				assertThat(token).hasValueGreaterThan(lease.fencingToken().value());
				assertThat(this.events).filteredOn(NodeEvent.Restarted.class::isInstance)
					.map(NodeEvent.Restarted.class::cast)
					.singleElement()
					.satisfies((restarted) -> {
						assertThat(restarted.node()).isEqualTo("shop");
						assertThat(restarted.cause()).isEqualTo(QuarantineCause.RESTARTED);
						assertThat(restarted.guard()).isGreaterThan(LEASE_TIME)
							.isLessThanOrEqualTo(LEASE_TIME.plus(DEMOTION));
					});
			});
		}
	}

	@Test
	@Tag("slow")
	void clusterAndReplicasAreOneNode() {
		try (RedisServer member = RedisServer.startMember(true); RedisServer master = RedisServer.start()) {
			int gone = FreePorts.next();
			for (String servers : List.of("cluster.nodes=127.0.0.1:" + gone + ",127.0.0.1:" + member.port(),
					"masterreplica.nodes=127.0.0.1:" + gone + ",127.0.0.1:" + master.port())) {
				runner().withPropertyValues("spring.data.redis." + servers, "lock.restart-guard=0")
					.run((context) -> Await.until("it grants", () -> tokenOf(context.getBean(LockManager.class)),
							(seen) -> seen > 0));
			}
		}
	}

	private static long tokenOf(LockManager locks) {
		try (Lease lease = locks.tryAcquire(ORDER).orElse(null)) {
			return (lease != null) ? lease.fencingToken().value() : 0;
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
		catch (RuntimeException ex) {
			return 0;
		}
	}

	private ApplicationContextRunner runner(RedisSentinel sentinel) {
		return runner().withPropertyValues("spring.data.redis.sentinel.master=shop",
				"spring.data.redis.sentinel.nodes=" + sentinel.address(), "lock.lease-time=" + LEASE_TIME,
				"lock.node-timeout=300ms");
	}

	private ApplicationContextRunner runner() {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class, LockAutoConfiguration.class,
					RedisLockAutoConfiguration.class))
			.withBean(LockListener.class, () -> this.events::add)
			.withInitializer(Unhurried.withoutWaitingForNodes())
			.withPropertyValues("lock.allow-failover=true");
	}

}
