package io.quorumlock.integration;

import java.time.Duration;
import java.util.List;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.redis.client.PatientNodes;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A server loses data while a lock is held. The restart guard is an hour, so any grant
 * afterwards proves that a roll call has ended the quarantine.
 */
@RealTime
class RollCallTests {

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	private static final LeaseRequest FREE = LeaseRequest.of("free");

	/** Longer than the two seconds before which no quarantine ends early. */
	private static final Duration TIME_FOR_AN_EARLY_END = Duration.ofSeconds(3);

	@Test
	void leaseOutlivesAFlushAndARestartWithoutPersistence() {
		try (RedisServer server = start();
				Instance holder = join("holder", server.uri());
				Instance other = join("other", server.uri())) {
			awaitViewOfBoth(server, holder, other);
			Lease lease = holder.acquire(JOB);
			server.flushAll();
			awaitEarlyEnd(other, lease);
			awaitViewOfBoth(server, holder, other);
			server.restart();
			awaitEarlyEnd(other, lease);
			requireHandOver(other, lease);
		}
	}

	@Test
	void leaseOutlivesARestartWithPersistence() {
		try (RedisServer server = start("--appendonly", "yes", "--appendfsync", "always");
				Instance holder = join("holder", server.uri());
				Instance other = join("other", server.uri())) {
			awaitViewOfBoth(server, holder, other);
			Lease lease = holder.acquire(JOB);
			server.restart();
			awaitEarlyEnd(other, lease);
			requireHandOver(other, lease);
		}
	}

	@Test
	void leaseOutlivesAFailoverToAReplicaThatKnowsNeitherTheLeaseNorItsHolder() {
		try (RedisServer primary = start("--repl-diskless-sync-delay", "0");
				RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", "" + primary.port());
				FaultProxy address = FaultProxy.start(primary.port());
				Instance other = join("other", address.redisUri())) {
			Await.until("the replica has the view", () -> hasView(replica));
			replica.execute("REPLICAOF NO ONE");
			try (Instance holder = join("holder", address.redisUri())) {
				awaitViewOfBoth(primary, holder, other);
				Lease lease = holder.acquire(JOB);
				address.redirect(replica.port());
				primary.kill();
				awaitEarlyEnd(other, lease);
				requireHandOver(other, lease);
			}
		}
	}

	private static boolean hasView(RedisServer replica) {
		try {
			return replica.execute("HEXISTS lock:{0}:v1 call").equals(":1");
		}
		catch (IllegalStateException ex) {
			// The replica is loading the data
			return false;
		}
	}

	/** To the server and to the other instance, the holder looks as if it was killed. */
	@Test
	void silentInstancePreventsTheEarlyEndUntilItReportsBack() throws InterruptedException {
		try (RedisServer server = start();
				FaultProxy network = FaultProxy.start(server.port());
				FaultProxy distant = distant(server);
				Instance other = join("other", distant.redisUri());
				Instance holder = join("holder", network.redisUri())) {
			awaitViewOfBoth(server, holder, other);
			Lease lease = holder.acquire(JOB);
			network.refuse();
			server.restart();
			requireQuarantineLasts(other, "waiting for 1 of 2 instances");
			network.heal();
			awaitEarlyEnd(other, lease);
		}
	}

	@Test
	void idleInstanceWithoutTheRollCallPreventsTheEarlyEnd() throws InterruptedException {
		try (RedisServer server = start();
				Instance idle = Instance.start(InstanceSettings.of("idle", List.of(server.uri())),
						PatientNodes.settings().withRollCall(false));
				Instance other = join("other", server.uri())) {
			assertThat(idle.isGranted(FREE)).as("a lock on the node that must not have been flagged").isTrue();
			server.flushAll();
			requireQuarantineLasts(other, "an instance without it");
		}
	}

	private static RedisServer start(String... options) {
		RedisServer server = RedisServer.start(options);
		server.letVoteWithRollCall();
		return server;
	}

	/** An instance behind this proxy hears late that another instance has joined. */
	private static FaultProxy distant(RedisServer server) {
		FaultProxy proxy = FaultProxy.start(server.port());
		proxy.delay(Duration.ofMillis(200));
		return proxy;
	}

	private static Instance join(String id, String uri) {
		Instance instance = Instance.start(InstanceSettings.of(id, List.of(uri)),
				PatientNodes.settings().withFailover(true, 0));
		Await.until(id + " is known", () -> instance.manager().engine().rollCall().isKnown());
		return instance;
	}

	/**
	 * Waits until both instances have taken the same view. The second instance is known a
	 * moment earlier, and no roll call could end a quarantine that began in that moment.
	 */
	private static void awaitViewOfBoth(RedisServer server, Instance one, Instance other) {
		String hasTwoTakers = "return string.find(redis.call('HGET', KEYS[1], 'call'), ' 2 c 2 ') and 1 or 0";
		Await.until("both instances have taken the view",
				() -> server.execute("EVAL \"" + hasTwoTakers + "\" 1 lock:{0}:v1").equals(":1"));
		one.awaitAllAnswers();
		other.awaitAllAnswers();
	}

	private static void awaitEarlyEnd(Instance other, Lease lease) {
		Await.sparinglyUntil("the quarantine has ended early", () -> {
			assertThat(other.isGranted(JOB)).as("a second holder").isFalse();
			return other.isGranted(FREE);
		});
		assertThat(other.tryAcquire(JOB)).as("a second holder").isEmpty();
		assertThat(lease.isHeld()).isTrue();
	}

	private static void requireHandOver(Instance other, Lease lease) {
		lease.close();
		assertThat(other.acquire(JOB).fencingToken()).isGreaterThan(lease.fencingToken());
	}

	private static void requireQuarantineLasts(Instance instance, String reason) throws InterruptedException {
		Await.until("the health names the reason", () -> instance.nodes().get(0),
				(health) -> !health.voting() && health.detail().contains(reason));
		Thread.sleep(TIME_FOR_AN_EARLY_END.toMillis());
		assertThat(instance.isGranted(FREE)).isFalse();
	}

}
