package io.quorumlock.integration;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A node becomes a replica of its former replica for a moment. Its process is the same
 * all the time, its data is not.
 */
class FailbackTests {

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	@Test
	void grantUnknownToTheReplicaIsNotGivenToAnother() {
		try (RedisQuorum quorum = RedisQuorum.start(1, "--repl-diskless-sync-delay", "0");
				RedisServer replica = RedisServer.start("--repl-diskless-sync-delay", "0")) {
			RedisServer node = quorum.server(0);
			follow(replica, node);
			// Its data has another name since it has a replica
			node.letVote();
			try (Instance holder = Instance.start("holder", quorum); Instance other = Instance.start("other", quorum)) {
				assertThat(holder.tryAcquire(LeaseRequest.of("busy"))).isPresent();
				assertThat(other.tryAcquire(LeaseRequest.of("warm"))).isPresent();
				replica.execute("REPLICAOF NO ONE");
				Lease job = holder.tryAcquire(JOB).orElseThrow();
				follow(node, replica);
				node.execute("REPLICAOF NO ONE");
				// The instance may have to replace its connection to the replica first
				Await.until("the node is quarantined",
						() -> assertThatExceptionOfType(QuorumUnavailableException.class)
							.isThrownBy(() -> other.tryAcquire(JOB))
							.actual()
							.getMessage(),
						(seen) -> seen.contains("A quarantine"));
				assertThat(job.isHeld()).isTrue();
			}
		}
	}

	private static void follow(RedisServer replica, RedisServer master) {
		replica.execute("REPLICAOF 127.0.0.1 " + master.port());
		Await.until("the replica has the data", () -> replica.reports("master_link_status", "up"));
	}

}
