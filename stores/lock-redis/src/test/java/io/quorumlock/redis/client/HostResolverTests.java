package io.quorumlock.redis.client;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.StringCodec;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.redis.RedisAddress;
import io.quorumlock.redis.connection.LettuceLeaseNode;
import io.quorumlock.redis.registry.ServerIdentityTracker;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisSentinel;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link HostResolver}, with nodes whose names the test controls. */
class HostResolverTests {

	/** Gets no answer until the test ends. */
	private static final String SILENT = "silent";

	private static final String HERE = "127.0.0.1";

	/** No server of the tests listens there. */
	private static final String ELSEWHERE = "::1";

	private final Map<String, String> addresses = new ConcurrentHashMap<>();

	private final List<String> asked = new CopyOnWriteArrayList<>();

	private final CompletableFuture<Void> silence = new CompletableFuture<>();

	@AfterEach
	void endSilence() {
		this.silence.complete(null);
	}

	@Test
	void silentNameDelaysNeitherOtherNodesNorTheShutdown() {
		this.addresses.put("redis-2", HERE);
		try (RedisServer server = RedisServer.shared(); Client client = new Client(TestTimeouts.NODE_TIMEOUT)) {
			client.start("redis://silent:" + server.port());
			Await.until("the look-up has begun", () -> this.asked.contains(SILENT));
			Await.until("the other node connects", client.start("redis://redis-2:" + server.port())::connected);
		}
	}

	@Test
	void attemptsShareTheLookUpOfASilentNameAndSucceedAfterIt() {
		this.addresses.put(SILENT, HERE);
		try (RedisServer server = RedisServer.shared(); Client client = new Client(Duration.ofMillis(50))) {
			RedisURI uri = RedisURI.create(SILENT, server.port());
			LettuceLeaseNode node = client.start(uri);
			Await.until("the reason is told", node::status, (seen) -> seen.contains("looking up the host name"));
			assertThat(node.problem()).map(NodeProblem::kind).contains(NodeProblem.Kind.SILENT);
			for (int i = 0; i < 3; i++) {
				assertThat(client.lettuce.connectAsync(StringCodec.UTF8, uri)
					.handle((opened, failure) -> failure)
					.toCompletableFuture()
					.join()).isNotNull();
			}
			Await.until("the look-up has begun", () -> !this.asked.isEmpty());
			assertThat(this.asked).containsExactly(SILENT);
			endSilence();
			Await.until("the node connects", node::connected);
		}
	}

	@Test
	void eachAttemptLooksTheNameUpAgain() {
		try (RedisServer server = RedisServer.shared(); Client client = new Client(TestTimeouts.NODE_TIMEOUT)) {
			LettuceLeaseNode node = client.start("redis://stack_redis1:" + server.port());
			Await.until("the name is unknown", node::status, (seen) -> seen.contains("unknown host"));
			this.addresses.put("stack_redis1", ELSEWHERE);
			Await.until("the old address is tried", node::status, (seen) -> !seen.contains("unknown host"));
			this.addresses.put("stack_redis1", HERE);
			Await.until("the node connects", node::connected);
		}
	}

	@Test
	void ipAddressNeedsNoLookUp() {
		try (RedisServer server = RedisServer.shared(); Client client = new Client(TestTimeouts.NODE_TIMEOUT)) {
			Await.until("the node connects", client.start("redis://127.0.0.1:" + server.port())::connected);
			assertThat(this.asked).isEmpty();
		}
	}

	@Test
	void uriWithAnUnderscoreKeepsItsPortAndItsCredentials() {
		RedisAddress address = RedisAddress.of("redis://a%3Ab:p1anted@stack_redis1:6380/2");
		assertThat(address.name()).isEqualTo("stack_redis1:6380");
		assertThat(address.uris().get(0).getDatabase()).isEqualTo(2);
		assertThat(address.uris().get(0).getCredentialsProvider().resolveCredentials().block().getUsername())
			.isEqualTo("a:b");
		assertThat(RedisAddress.of("redis://stack_redis1").name()).isEqualTo("stack_redis1:6379");
	}

	@Test
	@Tag("gate")
	void sentinelIsFoundAtANewAddressBehindASilentOne() {
		this.addresses.put("stack_sentinel", ELSEWHERE);
		try (RedisServer server = RedisServer.start();
				RedisSentinel sentinel = RedisSentinel.watch("main", server, 0);
				Client client = new Client(Duration.ofMillis(200))) {
			sentinel.execute("SENTINEL CONFIG SET resolve-hostnames yes");
			sentinel.execute("SENTINEL CONFIG SET announce-hostnames yes");
			sentinel.execute("SENTINEL MONITOR named localhost " + server.port() + " 2");
			this.addresses.put("localhost", HERE);
			LettuceLeaseNode node = client
				.start("redis-sentinel://silent:%d,stack_sentinel:%<d#named".formatted(sentinel.port()));
			Await.until("the old address is tried", () -> this.asked.contains("stack_sentinel"));
			this.addresses.put("stack_sentinel", HERE);
			Await.until("the node connects", node::connected);
			assertThat(this.asked).contains("localhost").containsOnlyOnce(SILENT);
		}
	}

	@Test
	@Tag("gate")
	void clusterIsFoundAtANewAddressBehindASilentMember() {
		this.addresses.put("stack_member", ELSEWHERE);
		try (RedisServer member = RedisServer.startMember(true); Client client = new Client(Duration.ofMillis(200))) {
			LettuceLeaseNode node = client.start(RedisURI.create(SILENT, member.port()),
					RedisURI.create("stack_member", member.port()));
			Await.until("the old address is tried", () -> this.asked.contains("stack_member"));
			this.addresses.put("stack_member", HERE);
			Await.until("the node connects", node::connected);
			assertThat(this.asked).containsOnlyOnce(SILENT);
		}
	}

	private InetAddress lookUp(String host) throws UnknownHostException {
		this.asked.add(host);
		if (host.equals(SILENT)) {
			this.silence.join();
		}
		String address = this.addresses.get(host);
		if (address == null) {
			throw new UnknownHostException(host);
		}
		return InetAddress.getByName(address);
	}

	/** An event loop with its nodes. */
	private final class Client implements AutoCloseable {

		private final RedisNodeSettings settings = PatientNodes.settings().withFailover(true, 0);

		private final List<LettuceLeaseNode> nodes = new CopyOnWriteArrayList<>();

		private final LockEventLoop loop;

		private final RedisClient lettuce;

		Client(Duration lookupTimeout) {
			this.loop = new LockEventLoop(HostResolverTests.this::lookUp, lookupTimeout);
			this.lettuce = NodeOptions.client(RedisAddress.of("redis://unused"), this.settings, this.loop, null);
		}

		LettuceLeaseNode start(String uri) {
			return start(RedisAddress.of(uri).uris().get(0));
		}

		LettuceLeaseNode start(RedisURI... uris) {
			LettuceLeaseNode node = new LettuceLeaseNode("node-" + this.nodes.size(), List.of(uris), LeaseScript.KEY,
					this.lettuce, this.settings, new ServerIdentityTracker(), this.loop.timers());
			this.nodes.add(node);
			node.start();
			return node;
		}

		@Override
		public void close() {
			this.nodes.forEach(LettuceLeaseNode::close);
			this.lettuce.shutdown(0, 1, TimeUnit.SECONDS);
			this.loop.close();
		}

	}

}
