package io.quorumlock.spring.listener;

import java.time.Duration;
import java.util.List;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.campaign.ElectionAccess;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.SimulatedMailbox;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link ContainerWorkLease} with a real election in virtual time. */
class ContainerWorkLeaseTests {

	private static final List<String> ROLES = List.of("orders", "refunds");

	private final Cluster cluster = new Cluster(new World(5), 3);

	@Test
	void runningContainersDoNotKeepTheirRolesFromBeingSpread() {
		LeaderElection first = start();
		for (String role : ROLES) {
			assertThat(new ContainerWorkLease(() -> first.leadership(role), () -> {
			}).keep()).isTrue();
		}
		LeaderElection second = start();
		this.cluster.pass(Duration.ofMinutes(3));
		assertThat(ROLES).filteredOn((role) -> second.leadership(role).isLeader()).hasSize(1);
	}

	private LeaderElection start() {
		Cluster.Client client = this.cluster.client();
		LeaderElection election = ElectionAccess.election(client.manager().engine(), (role) -> RoleSettings.defaults(),
				(event) -> {
				}, (role) -> new SimulatedMailbox(client.process()));
		ROLES.forEach(election::campaign);
		this.cluster.pass(Duration.ofSeconds(5));
		return election;
	}

}
