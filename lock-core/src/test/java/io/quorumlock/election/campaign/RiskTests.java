package io.quorumlock.election.campaign;

import java.time.Duration;

import io.quorumlock.LeaseRequest;
import io.quorumlock.election.LeadershipAtRisk;
import io.quorumlock.election.LeadershipState;
import io.quorumlock.quorum.lease.RenewalFailureTracker;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** When a role or a lock is reported as at risk. */
class RiskTests {

	private final Cluster cluster = new Cluster(new World(1), 3);

	private final TestCandidate leader = new TestCandidate(this.cluster.client());

	@BeforeEach
	void lead() {
		this.leader.campaign();
		pass(1000);
	}

	@Test
	void roleIsAtRiskFromTheFirstFailedReconnectUntilTheConnectionIsBack() {
		this.leader.client.connections().get(0).refuse();
		pass(10);
		assertThat(state()).as("with a quorum left").isEqualTo(LeadershipState.LEADING);
		this.leader.client.connections().get(1).refuse();
		pass(10);
		assertThat(state()).isEqualTo(LeadershipState.AT_RISK);
		assertThat(this.leader.last(LeadershipAtRisk.class).trustRemaining()).isGreaterThan(Duration.ofSeconds(28));
		this.leader.client.connections().get(1).reconnect();
		pass(10);
		assertThat(state()).isEqualTo(LeadershipState.LEADING);
	}

	@Test
	void roleIsAtRiskFromTheFirstFailedRenewal() {
		this.cluster.hosts().forEach((host) -> host.node().setTakesWrites(false));
		pass(10_100);
		assertThat(state()).isEqualTo(LeadershipState.AT_RISK);
		assertThat(this.leader.last(LeadershipAtRisk.class).trustRemaining()).isGreaterThan(Duration.ofSeconds(18));
	}

	@Test
	void locksAtRiskAreLoggedOnceForEachOutage() {
		this.leader.client.manager().engine().acquire(LeaseRequest.of("report"), Duration.ZERO, (result) -> {
		});
		pass(10);
		try (RecordedLog log = new RecordedLog(RenewalFailureTracker.class.getName())) {
			this.leader.client.connections().forEach((connection) -> connection.refuse());
			pass(15_000);
			assertThat(log.lines()).singleElement().asString().contains("at risk", "held: 1", "'report'");
		}
	}

	private LeadershipState state() {
		return this.leader.leadership().status().state();
	}

	private void pass(long millis) {
		this.cluster.pass(Duration.ofMillis(millis));
	}

}
