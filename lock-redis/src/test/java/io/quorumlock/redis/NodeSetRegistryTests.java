package io.quorumlock.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.node.set.Member;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.redis.connection.LettuceLeaseNode;
import io.quorumlock.redis.nodeset.RedisServers;
import io.quorumlock.redis.server.LeaseScript;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.time.Entropy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

/**
 * Instances meet on real servers.
 */
@Timeout(60)
class NodeSetRegistryTests {

	private static final String PEERS = "lock:{0}:members:shop";

	private static final String FORMER_PEERS = "lock:members:shop";

	private RedisQuorum servers;

	private List<String> uris = List.of();

	private RedisNodeSettings settings = RedisNodeSettings.defaults();

	private RedisClient client;

	private RedisCommands<String, String> redis;

	@BeforeEach
	void start() {
		this.servers = RedisQuorum.start(4);
		this.uris = this.servers.uris();
		this.client = RedisClient.create(this.servers.server(0).uri());
		this.redis = this.client.connect().sync();
	}

	@AfterEach
	void stop() {
		this.client.shutdown();
		this.servers.close();
	}

	@Test
	void instanceDoesNotUseTheNodeThatWouldBreakExclusion() {
		try (Instance other = new Instance("other", 0, 1, 3)) {
			try (Instance one = new Instance("one", 0, 1, 2)) {
				one.start();
				one.awaitConnected(0, 1, 2);
				other.start();
				other.awaitConnected(0, 1);
				other.awaitStatus(2, "not used until instance one is gone: this instance needs 2 of [node-0, node-1, "
						+ "node-3], instance one needs 2 of [node-0, node-1, node-2]");
			}
			other.awaitConnected(0, 1, 2);
		}
		assertThat(this.redis.exists(PEERS)).isZero();
	}

	@Test
	void otherFormatIsRefusedUntilItIsGone() {
		this.redis.hset(PEERS, "later/0f", in(Duration.ofMinutes(1)) + " 2 whatever");
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			instance.awaitStatus(0, "instance later keeps the same locks in format 2, this one in format 1");
			this.redis.hdel(PEERS, "later/0f");
			instance.awaitConnected(0);
		}
	}

	/** Version 0.1 calls its own format 1 as well, but looks elsewhere. */
	@Test
	void version01AndThisOneRefuseAServerBesideEachOther() {
		this.redis.hset(FORMER_PEERS, "old/0f", in(Duration.ofMinutes(1)) + " 1 1 a1@node-0");
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			instance.awaitStatus(0, "not used until instance old is gone: instance old keeps the same locks in format "
					+ "0.1, this one in format 1");
			assertThat(this.redis.hkeys(FORMER_PEERS)).containsExactly("old/0f");
			this.redis.hdel(FORMER_PEERS, "old/0f");
			instance.awaitConnected(0);
			assertThat(this.redis.hvals(FORMER_PEERS)).singleElement(STRING).matches("\\d+ 2");
		}
		assertThat(this.redis.exists(FORMER_PEERS)).isZero();
	}

	@Test
	void otherNamespaceIsNoConcern() {
		this.redis.hset("lock:{0}:members:bank", "later/0f", in(Duration.ofMinutes(1)) + " 2 whatever");
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			instance.awaitConnected(0);
		}
	}

	@Test
	void instanceThatWasNotHeardOfForLongIsForgotten() {
		this.redis.hset(PEERS, "dead/0f", in(Duration.ofMillis(-1)) + " 2 whatever");
		this.redis.hset(PEERS, "garbage", "whatever");
		this.redis.hset(PEERS, "same/0f", in(Duration.ofMinutes(5)) + " 1 1");
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			instance.awaitConnected(0);
			assertThat(this.redis.hkeys(PEERS)).hasSize(2)
				.contains("same/0f")
				.anyMatch((key) -> key.matches("one/[0-9a-f]{32}"));
			assertThat(this.redis.pttl(PEERS)).isBetween(290_000L, 300_000L);
		}
		this.redis.del(PEERS);
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			instance.awaitConnected(0);
			assertThat(this.redis.pttl(PEERS)).isBetween(55_000L, 60_000L);
		}
	}

	@Test
	void restartedServerIsKnownAgain() {
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			instance.awaitConnected(0);
			String identity = this.redis.get("lock:{0}:node");
			assertThat(identity).matches("[0-9a-f]{16}");
			this.servers.server(0).restart();
			Await.until("it is connected again", () -> identity.equals(this.redis.get("lock:{0}:node")));
			instance.awaitConnected(0);
			assertThat(this.redis.hlen(PEERS)).isOne();
		}
	}

	@Test
	void lostNodeIsNoLongerSaidToBeUsed() {
		try (Instance instance = new Instance("one", Duration.ofSeconds(1), 0, 1)) {
			instance.start();
			instance.awaitConnected(0, 1);
			Await.until("it says so", () -> said().contains("@node-1"));
			this.servers.server(1).kill();
			Await.until("it says so no more", () -> !said().contains("@node-1"));
		}
	}

	@Test
	void silentConnectionIsReplacedWithoutAnyLockRequest() {
		this.settings = NodeFixture.impatient();
		try (FaultProxy firewall = FaultProxy.start(this.servers.server(0).port());
				LogRecorder log = new LogRecorder()) {
			this.uris = List.of("redis://127.0.0.1:" + firewall.port());
			try (Instance instance = new Instance("one", Duration.ofSeconds(1), 0)) {
				instance.start();
				instance.awaitConnected(0);
				firewall.forget();
				Await.until("it is connected anew",
						() -> Collections.frequency(log.lines("io.quorumlock"), "INFO Node node-0 is connected") == 2);
			}
		}
	}

	private String said() {
		return String.join("", this.redis.hvals(PEERS));
	}

	@Test
	void fullMemoryDoesNotKeepInstancesFromConnecting() {
		this.redis.configSet("maxmemory", "1");
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			instance.awaitConnected(0);
		}
	}

	@Test
	void foreignIdentityIsRefused() {
		this.redis.set("lock:{0}:node", "not ours");
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			instance.awaitStatus(0, "its key lock:{0}:node does not contain an identity");
		}
	}

	@Test
	void identityThatIsNoTextIsRefused() {
		this.redis.lpush("lock:{0}:node", "garbage");
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			instance.awaitStatus(0, "refused: ");
		}
	}

	private String in(Duration time) {
		return Long.toString(Long.parseLong(this.redis.time().get(0)) * 1000 + time.toMillis());
	}

	private final class Instance implements AutoCloseable {

		private final LockEventLoop loop = new LockEventLoop();

		private final List<RedisClient> clients = new ArrayList<>();

		private final List<LettuceLeaseNode> nodes = new ArrayList<>();

		private Instance(String id, int... servers) {
			this(id, Duration.ofMinutes(1), servers);
		}

		private Instance(String id, Duration lifetime, int... servers) {
			RedisServers shared = new RedisServers(new NodeSetGuard(NodeSetGuardSettings
				.of(new Member("shop", id + "/" + Entropy.system().id(), lifetime), "1", servers.length / 2 + 1, true),
					this.loop.timers()));
			for (int each : servers) {
				RedisAddress address = RedisAddress.of("node-" + each,
						RedisURI.create(NodeSetRegistryTests.this.uris.get(each)));
				RedisClient client = NodeOptions.client(address, NodeSetRegistryTests.this.settings, this.loop);
				this.clients.add(client);
				this.nodes.add(new LettuceLeaseNode(address.name(), address.uris(), LeaseScript.KEY, client,
						NodeSetRegistryTests.this.settings, shared, this.loop.timers()));
			}
		}

		private void start() {
			this.nodes.forEach((node) -> node.start().toCompletableFuture().join());
		}

		private void awaitConnected(int... indices) {
			for (int index : indices) {
				Await.until("it is connected", this.nodes.get(index)::connected);
			}
		}

		private void awaitStatus(int index, String status) {
			Await.until("its status is " + status, () -> this.nodes.get(index).status().contains(status));
		}

		@Override
		public void close() {
			this.nodes.forEach(LettuceLeaseNode::close);
			this.clients.forEach((each) -> each.shutdown(0, 1, TimeUnit.SECONDS));
			this.loop.close();
		}

	}

}
