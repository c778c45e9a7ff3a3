package io.quorumlock.quorum.lease;

import java.time.Duration;

import io.quorumlock.Checkpoint;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.World;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A checkpoint needs a node that has just returned, and has no session of the holder. */
class ReturnedNodeCheckpointTests {

	private final Cluster cluster = new Cluster(new World(1), 3);

	private final Client client = this.cluster.client();

	private final UnsteadyNode node = new UnsteadyNode(this.cluster, this.client);

	static Object[][] absencesAndRoundTrips() {
		return new Object[][] { { 500, 1 }, { 1500, 1 }, { 1500, 20 }, { 3000, 5 }, { 8000, 1 }, { 8000, 20 } };
	}

	@ParameterizedTest
	@MethodSource("absencesAndRoundTrips")
	void saveWaitsForTheSessionAndTheVote(int absentMillis, int roundTripMillis) {
		assertSaves(checkpointAfterReturn(absentMillis, roundTripMillis), "42");
	}

	@ParameterizedTest
	@MethodSource("absencesAndRoundTrips")
	void readWaitsForTheSessionAndTheVote(int absentMillis, int roundTripMillis) {
		var read = checkpointAfterReturn(absentMillis, roundTripMillis).readAsync().toCompletableFuture();
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(read).isCompletedWithValueMatching((saved) -> saved.orElseThrow().text().equals("41"));
	}

	/** Saves a value without the first node, which then returns in place of the last. */
	private Checkpoint checkpointAfterReturn(int absentMillis, int roundTripMillis) {
		this.node.roundTrip = Duration.ofMillis(roundTripMillis);
		this.node.isBroken = true;
		Contender holder = Contender.withFirstNode(this.cluster, this.client, this.node);
		Checkpoint checkpoint = holder.hold("orders").checkpoint("position");
		assertSaves(checkpoint, "41");

		this.cluster.host(2).crash();
		this.client.connections().get(2).refuse();
		this.cluster.pass(Duration.ofMillis(absentMillis));
		this.node.reconnect();
		return checkpoint;
	}

	private void assertSaves(Checkpoint checkpoint, String text) {
		var saved = checkpoint.saveAsync(text, Duration.ofHours(1)).toCompletableFuture();
		this.cluster.pass(Duration.ofMillis(200));
		assertThat(saved).isCompleted();
	}

}
