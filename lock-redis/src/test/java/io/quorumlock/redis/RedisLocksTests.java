package io.quorumlock.redis;

import java.time.Duration;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeHealth;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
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
		try (RedisQuorum quorum = RedisQuorum.start(3);
				QuorumLockManager one = RedisLocks.connect(quorum.uris().toArray(new String[0])).confirmReleases();
				QuorumLockManager other = RedisLocks.connect(quorum.uris().toArray(new String[0]))) {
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
		try (RedisQuorum quorum = RedisQuorum.start(1);
				QuorumLockManager shop = RedisLocks.builder().nodes(quorum.nodes()).namespace("shop").connect();
				QuorumLockManager bank = RedisLocks.builder().nodes(quorum.nodes()).namespace("bank").connect()) {
			Voters.awaitAll(shop);
			shop.acquire(LeaseRequest.of("invoices"));
			assertThat(isFree(bank, "invoices")).isTrue();
		}
	}

	@Test
	void closeEndsTheConnections() {
		try (RedisQuorum quorum = RedisQuorum.start(1)) {
			QuorumLockManager locks = RedisLocks.connect(quorum.nodes());
			assertThat(locks.health().toCompletableFuture().join().nodes()).extracting(NodeHealth::node)
				.containsExactly("127.0.0.1:" + quorum.server(0).port());
			locks.close();
			locks.close();
			Await.until("no connection is left",
					() -> quorum.server(0).execute("CLIENT KILL TYPE normal SKIPME yes").equals(":0"));
		}
	}

	@Test
	void settingsThatDoNotFitAreRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> RedisLocks.connect("redis-sentinel://a,b#m"))
			.withMessageContaining("Node 'm' must be an independent Redis server");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> RedisLocks.builder()
				.nodes("redis://127.0.0.1:1")
				.settings(QuorumSettings.defaults("shop", "shop-1", 2))
				.connect())
			.withMessageContaining("quorum");
	}

	/** As if the clock of the server was stepped. */
	@Test
	void holderWhoseSessionHasExpiredEarlyIsToldBeforeItsNextRenewal() throws Exception {
		try (RedisQuorum quorum = RedisQuorum.start(1);
				QuorumLockManager former = RedisLocks.connect(quorum.nodes());
				QuorumLockManager next = RedisLocks.connect(quorum.nodes());
				RedisClient client = RedisClient.create(quorum.nodes())) {
			Lease lease = former.acquire(LeaseRequest.of("orders"));
			RedisCommands<String, String> redis = client.connect().sync();
			Await.until("it listens", () -> !redis.pubsubChannels("*births").isEmpty());
			redis.hgetall("lock:{0}:v1")
				.forEach((field, value) -> redis.hset("lock:{0}:v1", field,
						value.replaceFirst("^(\\d+:\\d+):\\d+:", "$1:1:")));
			next.acquire(LeaseRequest.of("orders")).close();
			Await.until("the holder knows", Duration.ofSeconds(5), () -> !lease.isHeld());
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(lease::ensureHeld);
		}
	}

}
