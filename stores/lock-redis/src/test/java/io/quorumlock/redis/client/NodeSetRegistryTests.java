package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.node.set.RegisteredInstance;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.redis.RedisAddress;
import io.quorumlock.redis.connection.LettuceLeaseNode;
import io.quorumlock.redis.registry.ServerIdentityTracker;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.time.Entropy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

/**
 * Instances meet on real servers.
 */
class NodeSetRegistryTests {

	private static final String PEERS = "lock:{0}:members:shop";

	private static final String LEGACY_PEERS = "lock:members:shop";

	private static final Duration LIFETIME = Duration.ofHours(1);

	/** Makes an instance register again every moment. */
	private static final Duration SHORT_LIFETIME = Duration.ofMillis(300);

	private final RedisQuorum servers = RedisQuorum.shared(4);

	private List<String> uris = this.servers.uris();

	private final StatefulRedisConnection<String, String> connection = TestClient.connect(this.servers.server(0));

	private final RedisCommands<String, String> redis = this.connection.sync();

	@AfterEach
	void stop() {
		this.connection.close();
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
				other.awaitStatus(2, "not used until the instances agree: this instance needs 2 of [node-0, node-1, "
						+ "node-3], instance one needs 2 of [node-0, node-1, node-2]");
			}
			other.awaitConnected(0, 1, 2);
		}
		Await.until("both have withdrawn", () -> this.redis.exists(PEERS), (seen) -> seen == 0);
	}

	@Test
	void otherFormatIsRefusedUntilItIsGone() {
		this.redis.hset(PEERS, "later/0f", in(LIFETIME) + " 2 whatever");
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
		this.redis.hset(LEGACY_PEERS, "old/0f", in(LIFETIME) + " 1 1 a1@node-0");
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			instance.awaitStatus(0, "not used until instance old is gone: instance old keeps the same locks in format "
					+ "0.1, this one in format 1");
			assertThat(this.redis.hkeys(LEGACY_PEERS)).containsExactly("old/0f");
			this.redis.hdel(LEGACY_PEERS, "old/0f");
			instance.awaitConnected(0);
			assertThat(this.redis.hvals(LEGACY_PEERS)).singleElement(STRING).matches("\\d+ 2");
		}
		Await.until("it has withdrawn", () -> this.redis.exists(LEGACY_PEERS), (seen) -> seen == 0);
	}

	@Test
	void instancesAreListedWithoutExpiredOrUnreadableEntries() {
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			this.redis.hset(PEERS,
					Map.of("old/" + "a".repeat(32) + "04", "0" + in(LIFETIME) + " 1 1 a1@node-0", "gone/0f",
							in(Duration.ZERO) + " 1 1 a1@node-0", "agreed",
							"until " + in(LIFETIME) + " 1 1 a1@node-0"));
			assertThat(instance.guard.readInstances().join()).extracting(RegisteredInstance::id)
				.containsExactlyInAnyOrder("one", "old");
			this.redis.set(PEERS, "not ours");
			assertThat(instance.guard.readInstances().join()).isEmpty();
		}
	}

	@Test
	void otherNamespaceIsNoConcern() {
		this.redis.hset("lock:{0}:members:bank", "later/0f", in(LIFETIME) + " 2 whatever");
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			instance.awaitConnected(0);
		}
	}

	@Test
	void instanceThatWasNotHeardOfForLongIsForgotten() {
		this.redis.hset(PEERS, "dead/0f", in(Duration.ofMillis(-1)) + " 2 whatever");
		this.redis.hset(PEERS, "garbage", "whatever");
		this.redis.hset(PEERS, "same/0f", in(LIFETIME.multipliedBy(5)) + " 1 1");
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			instance.awaitConnected(0);
			assertThat(this.redis.hkeys(PEERS)).hasSize(2)
				.contains("same/0f")
				.anyMatch((key) -> key.matches("one/[0-9a-f]{32}"));
			assertPeersExpireAfter(LIFETIME.multipliedBy(5));
		}
		Await.until("it has withdrawn", () -> this.redis.hlen(PEERS), (seen) -> seen == 1);
		this.redis.del(PEERS);
		try (Instance instance = new Instance("one", 0)) {
			instance.start();
			instance.awaitConnected(0);
			assertPeersExpireAfter(LIFETIME);
		}
	}

	private void assertPeersExpireAfter(Duration lifetime) {
		assertThat(Duration.ofMillis(this.redis.pttl(PEERS))).isBetween(lifetime.minus(TestTimeouts.LIMIT), lifetime);
	}

	@Test
	void registrationSendsItsScriptOnlyWhenTheServerLacksIt() {
		try (Instance instance = new Instance("one", SHORT_LIFETIME, 0)) {
			instance.start();
			instance.awaitConnected(0);
			this.redis.configResetstat();
			awaitRegistrations();
			assertThat(this.redis.info("commandstats")).doesNotContain("cmdstat_eval:");
			this.redis.scriptFlush();
			awaitRegistrations();
			assertThat(this.redis.info("commandstats")).contains("cmdstat_eval:");
		}
	}

	private void awaitRegistrations() {
		for (int i = 0; i < 2; i++) {
			this.redis.del(PEERS);
			Await.until("it has registered again", () -> this.redis.exists(PEERS), (seen) -> seen == 1);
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
		try (FaultProxy network = FaultProxy.start(this.servers.server(1).port())) {
			this.uris = List.of(this.uris.get(0), network.redisUri());
			try (Instance instance = new Instance("one", SHORT_LIFETIME, 0, 1)) {
				instance.start();
				Await.until("it says so", () -> said(), (seen) -> seen.contains("@node-1"));
				network.refuse();
				Await.until("it names the other node only", () -> {
					String said = said();
					return said.contains("@node-0") && !said.contains("@node-1");
				});
			}
		}
	}

	@Test
	void silentConnectionIsReplacedWithoutAnyLockRequest() {

		try (FaultProxy firewall = FaultProxy.start(this.servers.server(0).port());
				LogRecorder log = new LogRecorder()) {
			this.uris = List.of(firewall.redisUri());
			try (Instance instance = new Instance("one", SHORT_LIFETIME, 0)) {
				instance.start();
				instance.awaitConnected(0);
				firewall.forget();
				Await.until("it notices the silence", () -> {
					instance.timeouts.advance(PatientNodes.SILENCE);
					return log.lines("io.quorumlock")
						.stream()
						.anyMatch((line) -> line.contains("no answer for too long"));
				});
				Await.until("it is connected anew", () -> Collections.frequency(log.lines("io.quorumlock"),
						"INFO Connected to the lock store 'node-0'"), (seen) -> seen == 1);
			}
		}
	}

	private String said() {
		return String.join("", this.redis.hvals(PEERS));
	}

	@Test
	void fullMemoryDoesNotKeepInstancesFromConnecting() {
		try (RedisServer full = RedisServer.start()) {
			full.execute("CONFIG SET maxmemory 1");
			this.uris = List.of(full.uri());
			try (Instance instance = new Instance("one", 0)) {
				instance.start();
				instance.awaitConnected(0);
			}
		}
	}

	@Test
	void copyOfAnotherServerIsToldWhichKeyToDelete() {
		this.redis.set("lock:{0}:node", "a1");
		try (RedisClient copy = RedisClient.create(this.uris.get(1)); Instance instance = new Instance("one", 0, 1)) {
			copy.connect().sync().set("lock:{0}:node", "a1");
			instance.start();
			instance.awaitStatus(1, "lock.nodes, or, on a copy of a Redis server, delete the key lock:{0}:node");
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
			instance.awaitStatus(0, "its key lock:{0}:node does not contain an identity");
		}
	}

	private String in(Duration time) {
		return Long.toString(Long.parseLong(this.redis.time().get(0)) * 1000 + time.toMillis());
	}

	private final class Instance implements AutoCloseable {

		private final LockEventLoop loop = TestLoop.newEventLoop();

		private final ControlledTimeouts timeouts = new ControlledTimeouts(this.loop.timers());

		private final List<RedisClient> clients = new ArrayList<>();

		private final List<LettuceLeaseNode> nodes = new ArrayList<>();

		private final NodeSetGuard guard;

		private Instance(String id, int... servers) {
			this(id, LIFETIME, servers);
		}

		private Instance(String id, Duration lifetime, int... servers) {
			this.guard = new NodeSetGuard(NodeSetGuardSettings.of(
					new RegisteredLockManager("shop", id + "/" + Entropy.system().id(), lifetime), "1",
					servers.length / 2 + 1, true), this.loop.timers());
			ServerIdentityTracker shared = new ServerIdentityTracker(this.guard);
			for (int each : servers) {
				RedisAddress address = RedisAddress.of("node-" + each,
						RedisURI.create(NodeSetRegistryTests.this.uris.get(each)));
				RedisClient client = NodeOptions.client(address, PatientNodes.settings(), this.loop, null);
				this.clients.add(client);
				this.nodes.add(new LettuceLeaseNode(address.name(), address.uris(), LeaseScript.KEY, client,
						PatientNodes.settings(), shared, this.timeouts));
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
			Await.until("its status is " + status, () -> this.nodes.get(index).status(),
					(seen) -> seen.contains(status));
		}

		@Override
		public void close() {
			this.nodes.forEach(LettuceLeaseNode::close);
			this.clients.forEach((each) -> each.shutdown(0, 1, TimeUnit.SECONDS));
			this.loop.close();
		}

	}

}
