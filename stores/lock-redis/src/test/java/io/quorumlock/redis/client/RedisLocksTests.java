package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.List;

import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeHealth;
import io.quorumlock.NodeVote;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.nodeset.NodeSetConflict;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Lock managers that are connected in one statement.
 */
class RedisLocksTests {

	@Test
	void twoProcessesExcludeEachOther() throws InterruptedException {
		try (RedisQuorum quorum = RedisQuorum.shared(3);
				QuorumLockManager one = PatientNodes.locks("one", quorum.uris()).connect();
				QuorumLockManager other = PatientNodes.locks("other", quorum.uris()).connect()) {
			QuorumLockManager.internalsOf(one).confirmReleases();
			Voters.awaitAll(one);
			assertThat(one.<Boolean, RuntimeException>execute(LeaseRequest.of("invoices"),
					(lease) -> lease.isHeld() && isFree(other, "orders") && !isFree(other, "invoices")))
				.isTrue();
			assertThat(isFree(other, "invoices")).isTrue();
		}
	}

	private static boolean isFree(QuorumLockManager locks, String name) {
		return locks.tryAcquireAsync(LeaseRequest.of(name)).thenApply((lease) -> {
			lease.ifPresent((held) -> held.close());
			return lease.isPresent();
		}).toCompletableFuture().join();
	}

	@Test
	void namespacesKeepLocksApart() throws InterruptedException {
		try (RedisQuorum quorum = RedisQuorum.shared(1);
				QuorumLockManager shop = RedisLocks.builder().nodes(quorum.nodes()).namespace("shop").connect();
				QuorumLockManager bank = RedisLocks.builder().nodes(quorum.nodes()).namespace("bank").connect()) {
			// These have the usual node timeout, so they may need several attempts
			LeaseRequest invoices = LeaseRequest.of("invoices").withWaitTime(TestTimeouts.LIMIT);
			shop.acquire(invoices);
			bank.acquire(invoices);
			assertThat(quorum.server(0).execute("HEXISTS lock:{0}:v1 n:shop/invoices")).isEqualTo(":1");
			assertThat(quorum.server(0).execute("HEXISTS lock:{0}:v1 n:bank/invoices")).isEqualTo(":1");
		}
	}

	@Test
	void rollCallIsOnUnlessItIsSwitchedOff() throws InterruptedException {
		try (RedisServer server = RedisServer.shared()) {
			RedisLocks.Builder builder = PatientNodes.locks("one", List.of(server.uri()));
			try (QuorumLockManager locks = builder.rollCall(false).nodeSettings(PatientNodes.settings()).connect()) {
				locks.acquire(LeaseRequest.of("orders")).close();
				assertThat(server.execute("HEXISTS lock:{0}:v1 call")).isEqualTo(":0");
			}
			try (QuorumLockManager locks = builder.rollCall(true).connect()) {
				assertThat(locks.engine().rollCall().isKnown()).as("known when connect() returns").isTrue();
				assertThat(server.execute("HEXISTS lock:{0}:v1 call")).isEqualTo(":1");
			}
		}
	}

	@Test
	void callIsToldToCorrectARefusalAndNotToCheckWhetherTheServerRuns() {
		try (RedisServer server = RedisServer.shared();
				QuorumLockManager locks = RedisLocks.builder()
					.nodes(server.uri() + "/9999")
					.nodeSettings(PatientNodes.settings())
					.connect()) {
			assertThatExceptionOfType(QuorumUnavailableException.class)
				.isThrownBy(() -> locks.acquire(LeaseRequest.of("orders").withWaitTime(Duration.ZERO)))
				.withMessageContaining("no database with this number")
				.withMessageContaining("Correct this problem, then try again")
				.satisfies((failure) -> assertThat(failure.getVotes()).extracting(NodeVote::vote)
					.containsExactly(NodeVote.Vote.NOT_ASKED));
		}
	}

	@Test
	void conflictingListOfServersIsRefusedUnlessOnlyAWarningIsWanted() throws InterruptedException {
		try (RedisQuorum quorum = RedisQuorum.shared(3);
				QuorumLockManager all = PatientNodes.locks("all", quorum.uris()).connect()) {
			Voters.awaitAll(all);
			RedisLocks.Builder alone = PatientNodes.locks("alone", quorum.uris().subList(0, 1));
			try (QuorumLockManager refusing = alone.connect()) {
				assertThatExceptionOfType(QuorumUnavailableException.class)
					.isThrownBy(() -> refusing.acquire(LeaseRequest.of("orders").withWaitTime(Duration.ZERO)))
					.withMessageContaining("instance all needs");
			}
			try (QuorumLockManager warning = alone.onNodeSetConflict(NodeSetConflict.WARN).connect()) {
				assertThat(isFree(warning, "orders")).isTrue();
			}
		}
	}

	@Test
	void closeEndsTheConnections() {
		try (RedisServer server = RedisServer.shared();
				StatefulRedisConnection<String, String> own = TestClient.connect(server)) {
			QuorumLockManager locks = RedisLocks.connect(server.uri());
			Voters.awaitAll(locks);
			assertThat(locks.health().toCompletableFuture().join().nodes()).extracting(NodeHealth::node)
				.containsExactly("127.0.0.1:" + server.port());
			locks.close();
			locks.close();
			Await.until("only the connection of the test is left", () -> own.sync().clientList().lines().count(),
					(seen) -> seen == 1);
		}
	}

	@Test
	void settingsThatDoNotFitAreRefused() {
		try (RedisServer server = RedisServer.shared()) {
			assertThatIllegalArgumentException()
				.isThrownBy(() -> RedisLocks.connect("redis-sentinel://127.0.0.1:" + server.port() + "#m"))
				.withMessageContaining("The address 'm' must be an independent Redis server");
			assertThatIllegalArgumentException()
				.isThrownBy(() -> RedisLocks.builder()
					.nodes(server.uri())
					.settings(QuorumSettings.defaults("shop", "shop-1", 2))
					.connect())
				.withMessageContaining("quorum");
		}
	}

	/** As if the clock of the server was stepped. */
	@Test
	void holderWhoseSessionHasExpiredEarlyIsToldBeforeItsNextRenewal() throws Exception {
		try (RedisQuorum quorum = RedisQuorum.shared(1);
				QuorumLockManager former = PatientNodes.locks("former", quorum.uris()).connect();
				QuorumLockManager next = PatientNodes.locks("next", quorum.uris()).connect();
				StatefulRedisConnection<String, String> connection = TestClient.connect(quorum.server(0))) {
			Lease lease = former.acquire(LeaseRequest.of("orders"));
			RedisCommands<String, String> redis = connection.sync();
			Await.until("the holder listens", () -> !redis.pubsubChannels("*births").isEmpty());
			redis.hgetall("lock:{0}:v1")
				.forEach((field, value) -> redis.hset("lock:{0}:v1", field,
						value.replaceFirst("^(\\d+:\\d+):\\d+:", "$1:1:")));
			next.acquire(LeaseRequest.of("orders")).close();
			Await.until("the holder knows", () -> !lease.isHeld());
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(lease::ensureHeld);
		}
	}

}
