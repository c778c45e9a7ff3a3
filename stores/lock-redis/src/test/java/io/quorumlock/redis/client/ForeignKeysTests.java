package io.quorumlock.redis.client;

import java.util.List;
import java.util.Map;

import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.redis.connection.LettuceLeaseNode;
import io.quorumlock.redis.registry.ScriptNodeSetRegistry;
import io.quorumlock.redis.registry.ServerIdentityTracker;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Another application keeps its data in a key that the library would use. */
class ForeignKeysTests {

	private static final Map<String, String> FIELDS = Map.of("node", "theirs", "notes", "12 Main Street", "agreed",
			"yes");

	private final RedisServer server = RedisServer.shared();

	private final StatefulRedisConnection<String, String> connection = TestClient.connect(this.server);

	private final RedisCommands<String, String> redis = this.connection.sync();

	private final NodeFixture fixture = new NodeFixture(this.server.uri());

	@AfterEach
	void stop() {
		this.fixture.close();
		this.connection.close();
		this.server.close();
	}

	@ParameterizedTest
	@CsvSource({ "lock:{0}:v1, hash", "lock:{0}:v1, string", "lock:{0}:node, hash", "lock:{0}:node, string" })
	void keyThatLocksNeedIsNamed(String key, String type) {
		byte[] before = store(key, type);
		try (LettuceLeaseNode node = start()) {
			assertThat(node.status()).contains("key " + key, "spring.data.redis.database");
		}
		requireUntouched(key, before);
		assertThat(this.redis.exists("lock:{0}:members:shop")).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "lock:{0}:members:shop, hash", "lock:{0}:members:shop, string", "lock:members:shop, hash",
			"lock:members:shop, string" })
	void locksWorkWithoutAKeyForTheInstances(String key, String type) {
		byte[] before = store(key, type);
		try (RecordedLog log = new RecordedLog(ScriptNodeSetRegistry.class.getName());
				LettuceLeaseNode node = start()) {
			assertThat(node.connected()).isTrue();
			requireUntouched(key, before);
			assertThat(log.lines()).singleElement().asString().contains("WARN", key, "lock.namespace");
		}
	}

	private byte[] store(String key, String type) {
		this.redis.flushall();
		if (type.equals("hash")) {
			this.redis.hset(key, FIELDS);
		}
		else {
			this.redis.set(key, "theirs");
		}
		return this.redis.dump(key);
	}

	private void requireUntouched(String key, byte[] before) {
		assertThat(this.redis.dump(key)).isEqualTo(before);
		assertThat(this.redis.ttl(key)).isEqualTo(-1);
	}

	private LettuceLeaseNode start() {
		ServerIdentityTracker servers = new ServerIdentityTracker(new NodeSetGuard(NodeSetGuardSettings
			.of(new RegisteredLockManager("shop", "ann/0f", TestTimeouts.LEASE_TIME), "1", 1, true),
				this.fixture.loop.timers()));
		LettuceLeaseNode node = new LettuceLeaseNode("node-1", List.of(RedisURI.create(this.server.uri())),
				LeaseScript.KEY, this.fixture.client, PatientNodes.settings(), servers, this.fixture.timeouts);
		node.start().toCompletableFuture().join();
		return node;
	}

}
