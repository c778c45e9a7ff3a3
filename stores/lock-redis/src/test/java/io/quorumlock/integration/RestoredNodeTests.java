package io.quorumlock.integration;

import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultyNetwork;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * All nodes are killed at once, and come back with a snapshot that is a moment old, or
 * with nothing.
 */
class RestoredNodeTests {

	private static final LeaseRequest BUSY = LeaseRequest.of("busy");

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	@ParameterizedTest
	@CsvSource({ "1, false", "3, true" })
	void grantThatWasForgottenIsNotGivenToAnother(int nodes, boolean snapshot) {
		try (RedisQuorum quorum = RedisQuorum.start(nodes);
				FaultyNetwork network = FaultyNetwork.to(quorum);
				Instance holder = Instance.start(InstanceSettings.of("holder", network.uris()));
				Instance other = Instance.start("other", quorum)) {
			holder.acquire(BUSY);
			if (snapshot) {
				quorum.servers().forEach((server) -> server.execute("SAVE"));
			}
			Lease job = holder.acquire(JOB);
			// The holder cannot remind the nodes yet, so only the quarantine protects it
			network.refuse(IntStream.range(0, nodes).toArray());
			restart(quorum);
			other.awaitConnected();
			assertThatExceptionOfType(QuorumUnavailableException.class).isThrownBy(() -> other.tryAcquire(JOB))
				.withMessageContaining("A quarantine");
			network.heal();
			endQuarantineOnceGranted(quorum, "job");
			assertThat(other.tryAcquire(JOB)).isEmpty();
			assertThat(job.isHeld()).isTrue();
			job.close();
			assertThat(other.acquire(JOB).fencingToken()).isGreaterThan(job.fencingToken());
		}
	}

	@Test
	void releaseThatWasForgottenKeepsNobodyOut() {
		try (RedisQuorum quorum = RedisQuorum.start(1);
				Instance holder = Instance.start("holder", quorum);
				Instance other = Instance.start("other", quorum)) {
			Lease busy = holder.acquire(BUSY);
			Lease job = holder.acquire(JOB);
			quorum.server(0).execute("SAVE");
			job.close();
			restart(quorum);
			other.awaitConnected();
			endQuarantineOnceGranted(quorum, "busy");
			assertThat(other.acquire(JOB).isHeld()).isTrue();
			assertThat(other.tryAcquire(BUSY)).isEmpty();
			assertThat(busy.isHeld()).isTrue();
		}
	}

	@Test
	@RealTime
	void leaseIsRenewedDuringTheQuarantineAndAfterwards() {
		Renewals.assertLeaseOutlives(1, (quorum, holder) -> restart(quorum));
	}

	private static void restart(RedisQuorum quorum) {
		quorum.servers().forEach(RedisServer::kill);
		quorum.servers().forEach(RedisServer::restart);
	}

	private static void endQuarantineOnceGranted(RedisQuorum quorum, String name) {
		for (RedisServer server : quorum.servers()) {
			try (Keyspace keyspace = Keyspace.of(server)) {
				Await.until("the holder has reminded the node", () -> keyspace.isHeld(name));
				keyspace.endQuarantine();
			}
		}
	}

}
