package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The copying of the saved state on real servers, as the user of the reference. */
@Tag("gate")
class NodeSyncTests {

	private final AclRule rule = AclRule.documented();

	private final List<RedisServer> servers = Stream.generate(() -> this.rule.start(RedisBinary.preferred()))
		.limit(3)
		.toList();

	@AfterEach
	void close() {
		this.servers.forEach(RedisServer::close);
	}

	@Test
	void newAndEmptiedNodesGetACheckpointThatNobodyUses() throws InterruptedException {
		try (QuorumLockManager single = connect(this.servers.subList(0, 1));
				Lease lease = single.acquire(LeaseRequest.of("import"))) {
			lease.checkpoint("page").save("17", Duration.ofDays(1));
		}
		try (QuorumLockManager grown = connect(this.servers)) {
			Await.sparinglyUntil("the new nodes are in sync", () -> areInSync(grown));
			for (RedisServer server : this.servers) {
				server.flushAll();
				Await.sparinglyUntil("the emptied node is in sync", () -> areInSync(grown));
			}
		}
		for (RedisServer server : this.servers) {
			try (QuorumLockManager single = connect(List.of(server));
					Lease lease = single.acquire(LeaseRequest.of("import"))) {
				assertThat(lease.checkpoint("page").read()).map(Checkpoint.Saved::text).contains("17");
			}
			assertThat(server.execute("HEXISTS " + LeaseScript.KEY + " sync:shop")).isEqualTo(":0");
			assertThat(server.execute("ACL LOG")).isEqualTo("*0");
		}
	}

	@Test
	void nodesAreNotInSyncBesideAnInstanceWithTheOldList() {
		try (QuorumLockManager single = connect(this.servers.subList(0, 1));
				QuorumLockManager grown = connect(this.servers)) {
			Await.until("the instance waits", () -> grown.engine().monitor().syncStatus().toString(),
					(status) -> status.contains("waiting until instance " + single.engine().settings().instanceId()));
			assertThat(areInSync(grown)).isFalse();
		}
	}

	private static boolean areInSync(QuorumLockManager locks) {
		return locks.health()
			.toCompletableFuture()
			.join()
			.nodes()
			.stream()
			.allMatch((node) -> node.up() && locks.engine().monitor().syncStatus().get(node.node()).inSync());
	}

	/** Connects without a restart guard, so that an emptied node votes at once. */
	private QuorumLockManager connect(List<RedisServer> listed) {
		String id = "on-" + listed.size();
		return PatientNodes
			.locks(id, listed.stream().map((server) -> this.rule.uri(server).toURI().toString()).toList())
			.settings(new QuorumSettings("shop", id, listed.size(), TestTimeouts.LEASE_TIME, TestTimeouts.LIMIT, null,
					TestTimeouts.NODE_TIMEOUT, PatientSettings.DRIFT, RetrySettings.DEFAULTS, Duration.ZERO))
			.connect();
	}

}
