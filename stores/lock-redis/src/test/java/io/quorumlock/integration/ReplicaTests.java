package io.quorumlock.integration;

import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.redis.client.PatientNodes;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Locks that count only once a replica has them, and a server that makes room by deleting
 * what expires.
 */
class ReplicaTests {

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	private static final LeaseRequest OTHER = LeaseRequest.of("other");

	@Test
	void lockCountsOnceAReplicaHasIt() {
		try (RedisServer master = RedisServer.start("--repl-diskless-sync-delay", "0");
				FaultProxy link = FaultProxy.start(master.port());
				RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", "" + link.port())) {
			Await.until("the replica is up to date", () -> master.execute("WAIT 1 100"), (seen) -> seen.equals(":1"));
			// Its data has another name since it has a replica
			master.letVote();
			try (Instance instance = Instance.start(
					InstanceSettings.of("one", List.of(master.uri())).withShortTimeout(),
					PatientNodes.settings().withFailover(false, 1).withNodeTimeout(InstanceSettings.SHORT_TIMEOUT))) {
				Lease lease = instance.acquire(JOB);
				assertThat(replica.execute("HEXISTS lock:{0}:v1 n:it/job")).isEqualTo(":1");
				link.stall();
				assertThatExceptionOfType(QuorumUnavailableException.class)
					.isThrownBy(() -> instance.tryAcquire(OTHER));
				assertThat(lease.isHeld()).isTrue();
				link.heal();
				Await.until("the replica confirms again", () -> instance.isGranted(OTHER));
			}
		}
	}

	@Test
	void locksAreNotEvicted() {
		try (RedisQuorum quorum = RedisQuorum.start(1, "--maxmemory", "4mb", "--maxmemory-policy", "volatile-lru");
				Instance holder = Instance.start("holder", quorum);
				Lease lease = holder.acquire(JOB)) {
			RedisServer server = quorum.server(0);
			String text = "x".repeat(10_000);
			IntStream.range(0, 800).forEach((i) -> server.execute("SET cache-" + i + " " + text + " EX 100000"));
			assertThat(Integer.parseInt(server.execute("DBSIZE").substring(1))).isLessThan(400);
			try (Instance other = Instance.start("other", quorum)) {
				assertThat(other.tryAcquire(JOB)).isEmpty();
			}
			assertThat(lease.extend(TestTimeouts.LEASE_TIME, null)).isTrue();
		}
	}

}
