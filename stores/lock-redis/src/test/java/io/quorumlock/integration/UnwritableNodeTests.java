package io.quorumlock.integration;

import java.io.IOException;
import java.nio.file.Files;

import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeHealth;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.redis.client.PatientNodes;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A server that answers but takes no writes can grant nothing. That is not to be taken
 * for a lock that somebody else holds.
 */
class UnwritableNodeTests {

	private static final LeaseRequest ORDER = LeaseRequest.of("orders", "42");

	private RedisQuorum quorum;

	private Instance instance;

	@BeforeEach
	void start() {
		this.quorum = RedisQuorum.start(1);
		try (Instance founder = Instance.start("founder", this.quorum)) {
			founder.tryAcquire(ORDER).orElseThrow().close();
		}
		// Has no session yet, so that it has to open one
		this.instance = Instance.start("one", this.quorum);
	}

	@AfterEach
	void stop() {
		if (this.instance != null) {
			this.instance.close();
			this.quorum.close();
		}
	}

	@ParameterizedTest
	@CsvSource({ "NOREPLICAS, CONFIG SET min-replicas-to-write 1", "OOM, CONFIG SET maxmemory 1" })
	void lockIsUnavailableAndTheNodeDownForTheReasonThatTheServerGives(String reason, String command) {
		this.quorum.server(0).execute(command);
		assertUnavailable(reason);
		assertThat(node().up()).isFalse();
		assertThat(node().voting()).isFalse();
		assertThat(node().detail()).contains(reason);
		assertThat(this.instance.manager().engine().monitor().nodes().get(0).connected()).isFalse();
	}

	@Test
	void fullDiskIsReported() throws IOException {
		RedisServer server = this.quorum.server(0);
		server.execute("CONFIG SET save \"3600 1\"");
		// No snapshot can be written where a folder is
		Files.createDirectory(server.directory().resolve("dump.rdb"));
		server.execute("BGSAVE");
		Await.until("the server takes no writes", () -> !node().up());
		assertThat(node().detail()).contains("MISCONF");
		assertUnavailable("MISCONF");
	}

	@Test
	void serverThatHasBecomeAReplicaIsNamedAsOne() {
		// Otherwise a heartbeat could meet the replica first, and end the connection
		this.instance.close();
		this.instance = Instance.start(InstanceSettings.of("one", this.quorum.uris()),
				PatientNodes.settings().withRollCall(false));
		try (RedisServer master = RedisServer.shared(); FaultProxy unreachable = FaultProxy.start(master.port())) {
			unreachable.refuse();
			this.quorum.server(0).execute("REPLICAOF 127.0.0.1 " + unreachable.port());
			assertUnavailable("READONLY");
			Await.until("the node is refused", () -> node().detail(), (seen) -> seen.contains("it is a replica"));
			this.quorum.server(0).execute("REPLICAOF NO ONE");
		}
		Await.until("it is used again", () -> node().up());
	}

	private void assertUnavailable(String reason) {
		assertThatExceptionOfType(QuorumUnavailableException.class)
			.isThrownBy(() -> this.instance.manager().tryAcquire(ORDER))
			.withMessageContaining("the store 'node-1' refused the request: refused: " + reason);
	}

	private NodeHealth node() {
		return this.instance.nodes().get(0);
	}

}
