package io.quorumlock.redis.client;

import java.net.InetSocketAddress;
import java.time.Duration;

import io.lettuce.core.RedisClient;
import io.lettuce.core.sentinel.api.sync.RedisSentinelCommands;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeHealth;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisSentinel;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for an address that leads to another server while the former one is running.
 */
class ChangeOfServerTests {

	private static final LeaseRequest ORDERS = LeaseRequest.of("orders").withWaitTime(TestTimeouts.LIMIT);

	/** A lease time and restart guard that is shorter than the demotion by a Sentinel. */
	private static final Duration SHORT = Duration.ofSeconds(4);

	private static final String HASH = "lock:{0}:v1";

	@Test
	@Tag("slow")
	void quarantineOfAnEmptyServerCountsFromTheMove() throws Exception {
		try (RedisServer next = RedisServer.start();
				RedisServer former = RedisServer.start();
				FaultProxy address = FaultProxy.start(former.port())) {
			// The test kit has written a status, which a new server does not have
			next.execute("DEL " + HASH);
			Await.until("the next server has run for a while", () -> uptime(next) >= 3);
			try (QuorumLockManager locks = connect("one", address.redisUri())) {
				locks.acquire(ORDERS).close();
				long movedAt = micros(next);
				address.redirect(next.port());
				address.reset();
				Await.until("the instance has moved", () -> hasView(next));
				assertThat(began(next)).isGreaterThanOrEqualTo(movedAt);
			}
		}
	}

	@Test
	@RealTime
	void emptyServerGrantsNoLockThatIsHeldOnTheFormerOne() throws Exception {
		try (RedisServer next = RedisServer.start();
				RedisServer former = RedisServer.start();
				FaultProxy address = FaultProxy.start(former.port());
				FaultProxy holdersAddress = FaultProxy.start(former.port())) {
			next.execute("DEL " + HASH);
			Await.until("the next server has run for longer than a guard", () -> uptime(next) > SHORT.toSeconds() + 1);
			try (QuorumLockManager holder = connect("holder", holdersAddress.redisUri(), SHORT);
					QuorumLockManager rival = connect("rival", address.redisUri(), SHORT)) {
				Lease lease = holder.acquire(ORDERS);
				holdersAddress.refuse();
				address.redirect(next.port());
				former.kill();
				Await.until("the rival has moved", () -> hasView(next));
				rival.acquire(ORDERS).close();
				assertThat(lease.isHeld()).isFalse();
			}
		}
	}

	@Test
	@RealTime
	void newPrimaryGrantsNoLockThatIsRenewedOnTheFormerOne() throws Exception {
		try (RedisServer primary = RedisServer.start("--repl-diskless-sync-delay", "0");
				RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", Integer.toString(primary.port()));
				RedisSentinel sentinel = RedisSentinel.watch("shop", primary);
				// Stands for an instance that misses the announcement
				QuorumLockManager holder = connect("holder", primary.uri(), SHORT)) {
			Lease lease = holder.acquire(ORDERS);
			sentinel.failOver();
			awaitPrimary(sentinel, replica);
			try (QuorumLockManager newcomer = connect("newcomer", uri(sentinel), SHORT)) {
				newcomer.acquire(ORDERS).close();
				assertThat(lease.isHeld()).isFalse();
			}
		}
	}

	/** Instances that miss the announcement must not get the locks of those that left. */
	@Test
	@Tag("slow")
	void instanceQuarantinesThePrimaryThatItLeaves() throws Exception {
		try (RedisServer primary = RedisServer.start("--repl-diskless-sync-delay", "0");
				RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", Integer.toString(primary.port()));
				RedisSentinel sentinel = RedisSentinel.watch("shop", primary)) {
			// The test kit has written a status under which there is never a quarantine
			primary.execute("DEL " + HASH);
			try (QuorumLockManager holder = connect("holder", uri(sentinel), SHORT)) {
				holder.acquire(ORDERS).close();
				long before = began(primary);
				primary.execute("ACL SETUSER default -slaveof -replicaof -client");
				sentinel.failOver();
				awaitPrimary(sentinel, replica);
				Await.until("the former primary has begun a quarantine", () -> began(primary) > before);
			}
		}
	}

	@Test
	@Tag("slow")
	@RealTime
	void instancesFollowAnOrderlyFailoverAndWaitForTheDemotion() throws Exception {
		try (RedisServer primary = RedisServer.start("--repl-diskless-sync-delay", "0");
				RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", Integer.toString(primary.port()));
				RedisSentinel sentinel = RedisSentinel.watch("shop", primary)) {
			primary.letVoteWithRollCall();
			String uri = uri(sentinel);
			try (QuorumLockManager one = connect("one", uri); QuorumLockManager other = connect("other", uri)) {
				Lease lease = one.acquire(ORDERS);
				// Without the announcement, nothing would make the instances move
				primary.execute("ACL SETUSER default -slaveof -replicaof -client");
				sentinel.failOver();
				Await.until("both instances have moved", () -> isQuarantined(one) && isQuarantined(other));
				long began = began(replica);
				other.acquire(LeaseRequest.of("invoices").withWaitTime(TestTimeouts.LIMIT)).close();
				assertThat(Duration.ofNanos(1000 * (micros(replica) - began))).isGreaterThan(Duration.ofSeconds(17));
				assertThat(lease.isHeld()).isTrue();
			}
		}
	}

	/**
	 * A primary that has loaded its data has a former id of it, as a promoted one has.
	 */
	@Test
	@Tag("slow")
	@Installed("redis-server-7")
	void restartOfThePrimaryIsNoFailover() throws Exception {
		RedisBinary binary = RedisBinary.installed("redis-server-7").orElseThrow();
		try (RedisServer primary = RedisServer.start(binary, "--repl-diskless-sync-delay", "0");
				RedisServer replica = RedisServer.start(binary, "--replicaof", "127.0.0.1",
						Integer.toString(primary.port()));
				RedisSentinel sentinel = RedisSentinel.watch("shop", primary);
				QuorumLockManager locks = connect("one", uri(sentinel), SHORT)) {
			locks.acquire(ORDERS).close();
			Await.until("the replica has the data", () -> replica.execute("EXISTS " + HASH).equals(":1"));
			primary.execute("SAVE");
			primary.restart();
			locks.acquire(ORDERS).close();
			assertThat(primary.info().get("master_replid2")).doesNotMatch("0+");
			assertThat(primary.execute("HEXISTS " + HASH + " failover")).isEqualTo(":0");
		}
	}

	/** Waits until the Sentinel gives new clients the address of a server. */
	private static void awaitPrimary(RedisSentinel sentinel, RedisServer server) {
		try (RedisClient client = RedisClient.create(uri(sentinel))) {
			RedisSentinelCommands<String, String> commands = client.connectSentinel().sync();
			Await.until("the Sentinel names the new primary",
					() -> ((InetSocketAddress) commands.getMasterAddrByName("shop")).getPort() == server.port());
		}
	}

	private static String uri(RedisSentinel sentinel) {
		return "redis-sentinel://" + sentinel.address() + "#shop";
	}

	private static QuorumLockManager connect(String instance, String uri) {
		return connect(instance, uri, TestTimeouts.LEASE_TIME);
	}

	private static QuorumLockManager connect(String instance, String uri, Duration guard) {
		QuorumSettings usual = PatientSettings.of("shop", instance, 1);
		return RedisLocks.builder()
			.nodes(uri)
			.nodeSettings(PatientNodes.settings().withFailover(true, 0))
			.settings(new QuorumSettings("shop", instance, 1, guard, usual.waitTime(), null, guard.dividedBy(12),
					usual.drift(), usual.retry(), guard))
			.connect();
	}

	private static boolean isQuarantined(QuorumLockManager locks) {
		NodeHealth node = locks.health().toCompletableFuture().join().nodes().get(0);
		return node.up() && !node.voting();
	}

	private static boolean hasView(RedisServer server) {
		return server.execute("HEXISTS " + HASH + " call").equals(":1");
	}

	private static long uptime(RedisServer server) {
		return evaluate(server, "string.match(redis.call('INFO', 'server'), 'uptime_in_seconds:(%d+)')");
	}

	private static long micros(RedisServer server) {
		return evaluate(server, "(function(t) return t[1] * 1000000 + t[2] end)(redis.call('TIME'))");
	}

	/** Returns when the present incarnation of a server began. */
	private static long began(RedisServer server) {
		return evaluate(server, "string.match(redis.call('HGET', '" + HASH + "', 'node'), '%d+')");
	}

	private static long evaluate(RedisServer server, String expression) {
		return Long.parseLong(server.execute("EVAL \"return tonumber((" + expression + "))\" 0").substring(1));
	}

}
