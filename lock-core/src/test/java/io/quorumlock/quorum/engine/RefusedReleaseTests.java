package io.quorumlock.quorum.engine;

import java.time.Duration;

import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.SimulatedNode;
import io.quorumlock.simulation.World;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** When an instance repeats a release that a running node has refused. */
class RefusedReleaseTests {

	private static final Duration MARGIN = Duration.ofMillis(20);

	private final Cluster cluster = new Cluster(new World(1), 1);

	private final Cluster.Client client = this.cluster.client();

	/** The pauses double from 50 ms to a twelfth of the lease time, which is 2.5 s. */
	@ParameterizedTest
	@CsvSource({ "20, 50", "100, 150", "400, 750", "4000, 5650" })
	void pausesBeginShortAndGrow(long refusingMillis, long releasedMillis) {
		assertRelease(refusingMillis, releasedMillis);
	}

	@ParameterizedTest
	@CsvSource({ "0, 100", "3000, 50" })
	void pausesAreShortAgainOnlyAfterATimeWithoutRefusals(long quietMillis, long releasedMillis) {
		assertRelease(20, 50);
		this.cluster.pass(Duration.ofMillis(quietMillis));
		assertRelease(20, releasedMillis);
	}

	private void assertRelease(long refusingMillis, long releasedMillis) {
		SimulatedNode node = this.cluster.host(0).node();
		Call call = new Call(this.client);
		this.cluster.pass(MARGIN);
		node.setTakesWrites(false);
		call.lease().release();
		this.cluster.pass(Duration.ofMillis(refusingMillis));
		node.setTakesWrites(true);
		this.cluster.pass(Duration.ofMillis(releasedMillis - refusingMillis).minus(MARGIN));
		assertThat(node.owned()).hasSize(1);
		this.cluster.pass(MARGIN.multipliedBy(2));
		assertThat(node.owned()).isEmpty();
	}

}
