package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeHealth;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.link.ServerAgreement;
import io.quorumlock.redis.registry.ScriptNodeSetRegistry;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.status.NodeSyncStatus;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A quorum in which the address of a node moves. A proxy stands for the address, because
 * it leads new connections to another server and leaves the open ones.
 */
@Tag("gate")
class MovingAddressTests {

	private static final LeaseRequest ORDERS = LeaseRequest.of("orders").withWaitTime(Duration.ZERO);

	private final Deque<AutoCloseable> opened = new ArrayDeque<>();

	private final RedisServer first = open(RedisServer.start());

	private final RedisServer second = open(RedisServer.start());

	private final RedisServer third = open(RedisServer.start());

	@AfterEach
	void close() throws Exception {
		while (!this.opened.isEmpty()) {
			this.opened.pop().close();
		}
	}

	@Test
	void twoServersDoNotVoteAsOneNodeAndTheInstancesMeetAgain() throws InterruptedException {
		RedisServer next = open(RedisServer.start());
		FaultProxy stale = address(this.first);
		FaultProxy moving = address(this.first);
		QuorumLockManager stays = connect("stays", stale.redisUri(), this.second.uri());
		QuorumLockManager moves = connect("moves", moving.redisUri(), this.second.uri());
		Lease lease = stays.acquire(ORDERS.withWaitTime(Duration.ofHours(1)));
		Await.until("the third node has voted",
				() -> this.third.execute("HDEL " + LeaseScript.KEY + " n:shop/orders").equals(":1"));
		moving.redirect(next.port());
		moving.reset();

		Await.until("the instance that has moved sees the conflict", () -> conflict(moves),
				(text) -> text.contains("stays"));
		Await.until("the other instance sees it too", () -> conflict(stays), (text) -> text.contains("moves"));
		assertThat(identity(next)).isEqualTo(identity(this.first));
		assertThat(moves.tryAcquire(ORDERS)).isEmpty();
		assertThat(nodes(moves)).extracting(NodeHealth::voting).containsExactly(false, true, true);
		assertThat(nodes(stays).get(0).detail()).contains("instance moves is connected to another server");
		stays.acquire(LeaseRequest.of("invoices")).close();

		stale.redirect(next.port());
		Await.until("the other instance has arrived",
				() -> next.execute("HLEN " + ScriptNodeSetRegistry.PEERS_KEY + "shop").equals(":2"));
		// The test kit gives all servers one incarnation, so only a call finds the
		// session gone
		Await.sparinglyUntil("the conflict has ended", () -> {
			stays.acquireAsync(LeaseRequest.of("invoices")).toCompletableFuture().join().release();
			return conflict(stays).isEmpty() && conflict(moves).isEmpty();
		});
		Await.sparinglyUntil("all nodes vote",
				() -> Stream.of(stays, moves).flatMap((each) -> nodes(each).stream()).allMatch(NodeHealth::voting));
		lease.close();
	}

	@Test
	void nodesThatHaveExchangedTheirServersAreAllUsedAfterARestart() throws InterruptedException {
		FaultProxy one = address(this.second);
		FaultProxy other = address(this.first);
		QuorumLockManager locks = connect("crossed", one.redisUri(), other.redisUri());
		Lease lease = locks.acquire(ORDERS.withWaitTime(Duration.ofHours(1)));
		one.redirect(this.first.port());
		other.redirect(this.second.port());
		long before = incarnation(this.second);
		this.first.restart();

		Await.sparinglyUntil("all nodes are up", () -> nodes(locks),
				(nodes) -> nodes.stream().allMatch(NodeHealth::up) && !identity(this.first).equals("+"));
		assertThat(lease.isHeld()).isTrue();
		assertThat(incarnation(this.second)).isEqualTo(before);

		this.first.kill();
		Await.sparinglyUntil("health names the address of the server that is down", () -> nodes(locks).get(1).detail(),
				(detail) -> detail.contains("the one at 127.0.0.1:" + one.port()));
		lease.close();
	}

	@Test
	void nodeThatCannotBeAWitnessStillVotesAndIsReported() throws InterruptedException {
		this.second.execute("SET " + LeaseScript.KEY + ":servers foreign");
		this.third.kill();
		try (RecordedLog log = new RecordedLog(ServerAgreement.class.getName())) {
			QuorumLockManager locks = connect("one", this.first.uri(), this.second.uri());
			locks.acquire(ORDERS.withWaitTime(Duration.ofHours(1))).close();
			Await.until("it has warned", log::warnings, (lines) -> !lines.isEmpty());
			assertThat(log.warnings()).singleElement().asString().contains("WRONGTYPE");
		}
		assertThat(this.second.execute("STRLEN " + LeaseScript.KEY + ":servers")).isEqualTo(":7");
	}

	@Test
	@Tag("slow")
	void instanceMakesWayForAnotherOneThatHasFoundAServerWithANewIdentity() {
		FaultProxy address = address(this.first);
		QuorumLockManager earlier = connect("earlier", address.redisUri(), this.second.uri());
		RedisServer next = open(RedisServer.start());
		address.redirect(next.port());
		QuorumLockManager later = connect("later", address.redisUri(), this.second.uri());

		Await.sparinglyUntil("the later instance uses the node", () -> nodes(later).get(0).voting());
		this.first.kill();
		assertThat(nodes(earlier).get(0).up()).isTrue();
	}

	@Test
	@Tag("slow")
	void loneInstanceLeavesTheServerToWhichAnOutdatedAddressHasLed() {
		RedisServer stranger = open(RedisServer.start());
		FaultProxy address = address(this.first);
		connect("alone", address.redisUri(), this.second.uri());
		address.redirect(stranger.port());
		address.reset();
		Await.until("the instance is on the wrong server", () -> identity(stranger).equals(identity(this.first)));
		this.first.flushAll();
		address.redirect(this.first.port());

		Await.until("the instance is back", () -> identity(this.first), identity(stranger)::equals);
	}

	@ParameterizedTest
	@EnumSource
	@Tag("slow")
	void instanceStaysWithAServerThatWorksIfLeavingWouldDoHarm(Harm harm) throws Exception {
		FaultProxy one = address(this.first);
		FaultProxy other = address(this.second);
		QuorumLockManager locks = connect("one", one.redisUri(), other.redisUri());
		Await.sparinglyUntil("the nodes are in sync", () -> nodes(locks).size() == 3
				&& locks.engine().monitor().syncStatus().values().stream().allMatch(NodeSyncStatus::inSync));
		RedisServer next = open((harm == Harm.NEXT_SERVER_IS_UNFIT)
				? RedisServer.start("--maxmemory", "100mb", "--maxmemory-policy", "allkeys-lru") : RedisServer.start());
		one.redirect(next.port());
		switch (harm) {
			case ANOTHER_NODE_IS_DOWN -> {
				other.refuse();
				Await.sparinglyUntil("the node is down", () -> !nodes(locks).get(1).up());
			}
			case ANOTHER_NAME_HAS_MOVED -> other.redirect(open(RedisServer.start()).port());
			default -> {
			}
		}
		// It does not use the first server, so the running instance checks that address
		FaultProxy nowhere = address(this.first);
		nowhere.refuse();
		connect("later", nowhere.redisUri(), this.second.uri());

		Await.until("the address has been checked twice", () -> logins(next) >= 2);
		assertThat(identity(next)).isEqualTo("+");
		assertThat(nodes(locks).get(0).voting()).isTrue();
		// Opening a session lets the instance hear from its witnesses
		locks.tryAcquireAsync(ORDERS);
		Await.until("it reports that", () -> conflict(locks), (text) -> text.contains("stays with the former server"));
	}

	private static int logins(RedisServer server) {
		return Integer.parseInt(
				server
					.execute("EVAL \"return tonumber(string.match(redis.call('INFO', 'commandstats'), "
							+ "'cmdstat_hello:calls=(%d+)') or 0)\" 0")
					.substring(1));
	}

	private QuorumLockManager connect(String instance, String one, String other) {
		return open(PatientNodes.locks(instance, List.of(one, other, this.third.uri())).connect());
	}

	private FaultProxy address(RedisServer server) {
		return open(FaultProxy.start(server.port()));
	}

	private <T extends AutoCloseable> T open(T resource) {
		this.opened.push(resource);
		return resource;
	}

	private static List<NodeHealth> nodes(QuorumLockManager locks) {
		return locks.health().toCompletableFuture().join().nodes();
	}

	private static String conflict(QuorumLockManager locks) {
		return Objects.toString(locks.engine().monitor().serverConflict(), "");
	}

	private static String identity(RedisServer server) {
		return server.execute("EVAL \"return redis.status_reply(redis.call('GET', '"
				+ ScriptNodeSetRegistry.IDENTITY_KEY + "') or '')\" 0");
	}

	private static long incarnation(RedisServer server) {
		return Long.parseLong(
				server
					.execute("EVAL \"return tonumber(string.match(redis.call('HGET', '" + LeaseScript.KEY
							+ "', 'node'), '%d+'))\" 0")
					.substring(1));
	}

	enum Harm {

		NEXT_SERVER_IS_UNFIT, ANOTHER_NODE_IS_DOWN, ANOTHER_NAME_HAS_MOVED

	}

}
