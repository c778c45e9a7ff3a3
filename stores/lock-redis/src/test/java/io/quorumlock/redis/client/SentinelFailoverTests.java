package io.quorumlock.redis.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisSentinel;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for an orderly failover whose leader does not announce the switch, because the
 * second replica does not resynchronize.
 */
@RealTime
class SentinelFailoverTests {

	private static final LeaseRequest ORDERS = LeaseRequest.of("orders").withWaitTime(TestTimeouts.LIMIT);

	private final Deque<AutoCloseable> opened = new ArrayDeque<>();

	private RedisServer primary;

	private RedisServer promoted;

	private RedisServer lagging;

	@BeforeEach
	void start() {
		this.primary = open(RedisServer.start("--repl-diskless-sync-delay", "0"));
		String port = Integer.toString(this.primary.port());
		this.promoted = open(RedisServer.start("--replicaof", "127.0.0.1", port, "--repl-diskless-sync-delay", "0"));
		this.lagging = open(RedisServer.start("--replicaof", "127.0.0.1", port, "--replica-priority", "0"));
		// No replica can follow the new primary, and no Sentinel can demote the former
		this.promoted.execute("ACL SETUSER default -psync -sync");
		this.primary.execute("ACL SETUSER default -slaveof -replicaof -client");
	}

	@AfterEach
	void stop() throws Exception {
		while (!this.opened.isEmpty()) {
			this.opened.pop().close();
		}
	}

	@Test
	void newcomerGetsNoLockThatAnEarlierInstanceHolds() throws Exception {
		RedisSentinel sentinel = sentinel();
		Duration leaseTime = Duration.ofSeconds(4);
		Lease lease = connect("holder", leaseTime, sentinel).acquire(ORDERS);
		failOver(sentinel);
		QuorumLockManager newcomer = connect("newcomer", leaseTime, sentinel);
		newcomer.acquire(LeaseRequest.of("invoices").withWaitTime(TestTimeouts.LIMIT)).close();
		// On a slow machine, the holder may have lost the lock
		assertThat(newcomer.tryAcquire(LeaseRequest.of("orders")).isPresent() && lease.isHeld()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "allchannels", "resetchannels &+switch-master", "-subscribe" })
	void instanceFollowsThePromotionWithEachAcl(String rule) throws Exception {
		RedisSentinel sentinel = sentinel();
		sentinel.execute("ACL SETUSER default " + rule);
		Lease lease = connect("holder", TestTimeouts.LEASE_TIME, sentinel).acquire(ORDERS);
		failOver(sentinel);
		awaitMoves(1);
		assertThat(lease.isHeld()).isTrue();
	}

	@Test
	void instancesFollowWhicheverOfThreeSentinelsTheyListenTo() throws Exception {
		List<RedisSentinel> sentinels = List.of(sentinel(), sentinel(), sentinel());
		for (int i = 0; i < sentinels.size(); i++) {
			RedisSentinel first = sentinels.get(i);
			Await.until("the Sentinels know each other", () -> first.execute("SENTINEL SENTINELS shop").equals("*2"));
			connect("instance-" + i, TestTimeouts.LEASE_TIME, first, sentinels.get((i + 1) % 3),
					sentinels.get((i + 2) % 3))
				.acquire(ORDERS)
				.close();
		}
		failOver(sentinels.get(1));
		awaitMoves(3);
	}

	@Test
	void sentinelThatStillNamesTheFormerPrimaryIsNotAskedFirst() throws Exception {
		RedisSentinel stale = sentinel();
		stale.execute("SENTINEL REMOVE shop");
		RedisSentinel leader = sentinel();
		stale.kill();
		connect("holder", TestTimeouts.LEASE_TIME, stale, leader).acquire(ORDERS);
		stale.restart();
		// As a user who may not subscribe, it hears nothing from other Sentinels
		this.primary.execute("ACL SETUSER deaf on >deaf +ping");
		stale.execute("SENTINEL MONITOR shop 127.0.0.1 " + this.primary.port() + " 2");
		stale.execute("SENTINEL SET shop auth-user deaf auth-pass deaf");
		failOver(leader);
		awaitMoves(1);
	}

	@Test
	void instanceStaysBesideAnEarlierVersionUntilTheSwitch() throws Exception {
		RedisSentinel sentinel = sentinel();
		connect("holder", TestTimeouts.LEASE_TIME, sentinel).acquire(ORDERS);
		String members = "lock:{0}:members:shop";
		// An instance of 0.5 with the same nodes
		String id = RegisteredLockManager.ofApplication("shop", "earlier", TestTimeouts.LEASE_TIME)
			.id()
			.replaceAll("..$", "05");
		this.primary.execute("EVAL \"redis.call('HSET', KEYS[1], ARGV[1], redis.call('HVALS', KEYS[1])[1])\" 1 "
				+ members + " " + id);
		failOver(sentinel);
		// Longer than the pause between two questions to the Sentinel
		Thread.sleep(6000);
		assertThat(instancesOn(this.promoted)).isZero();
		this.promoted.execute("ACL SETUSER default +psync +sync");
		awaitMoves(1);
		assertThat(info(this.lagging, "master_port")).isEqualTo(Integer.toString(this.promoted.port()));
	}

	private RedisSentinel sentinel() {
		RedisSentinel sentinel = open(RedisSentinel.watch("shop", this.primary, 2));
		sentinel.execute("SENTINEL SET shop down-after-milliseconds 3600000");
		return sentinel;
	}

	private void failOver(RedisSentinel leader) {
		leader.failOver();
		Await.until("the Sentinel has seen the promotion",
				() -> info(this.lagging, "master_port").equals(Integer.toString(this.promoted.port())));
	}

	private void awaitMoves(int instances) {
		Await.until("the instances have moved", () -> instancesOn(this.promoted), (seen) -> seen == instances);
		Await.until("the instances have left", () -> instancesOn(this.primary), (seen) -> seen == 0);
	}

	/** Counts the connections that have subscribed to a channel of the locks. */
	private static long instancesOn(RedisServer server) {
		String count = "local most = 0 for _, each in ipairs(redis.call('PUBSUB', 'CHANNELS', 'lock:*')) do "
				+ "most = math.max(most, redis.call('PUBSUB', 'NUMSUB', each)[2]) end return most";
		return Long.parseLong(server.execute("EVAL \"" + count + "\" 0").substring(1));
	}

	private static String info(RedisServer server, String key) {
		try {
			return server.info().getOrDefault(key, "");
		}
		catch (IOException ex) {
			// The Sentinel closes all connections of a server whose role it changes
			return "";
		}
	}

	private QuorumLockManager connect(String instance, Duration leaseTime, RedisSentinel... sentinels) {
		QuorumSettings usual = PatientSettings.of("shop", instance, 1);
		String addresses = Stream.of(sentinels).map(RedisSentinel::address).collect(Collectors.joining(","));
		return open(RedisLocks.builder()
			.nodes("redis-sentinel://" + addresses + "#shop")
			.nodeSettings(PatientNodes.settings().withFailover(true, 0))
			.settings(new QuorumSettings("shop", instance, 1, leaseTime, usual.waitTime(), null,
					leaseTime.dividedBy(12), usual.drift(), usual.retry(), leaseTime))
			.connect());
	}

	private <T extends AutoCloseable> T open(T resource) {
		this.opened.push(resource);
		return resource;
	}

}
