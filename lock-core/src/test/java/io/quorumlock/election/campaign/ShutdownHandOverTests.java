package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.election.CommandResult;
import io.quorumlock.election.GrantCause;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.election.LeadershipRevoking;
import io.quorumlock.election.PauseReason;
import io.quorumlock.election.RevokeCause;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a leader does between the beginning of a shutdown and the end of its campaigns.
 */
class ShutdownHandOverTests {

	private static final Duration ROUND_TRIPS = Duration.ofMillis(15);

	private static final Duration LONG = Duration.ofMinutes(2);

	private static final String OTHER = "other";

	private final Cluster cluster = new Cluster(new World(11), 3);

	private final TestCandidate first = new TestCandidate(this.cluster.client());

	private final TestCandidate second = new TestCandidate(this.cluster.client());

	private final QuorumLeaderElection leaving = (QuorumLeaderElection) this.first.election;

	@BeforeEach
	void firstLeads() {
		this.first.campaign();
		this.leaving.campaign(OTHER);
		this.cluster.pass(Duration.ofSeconds(1));
		this.second.campaign();
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(this.first.leads()).isTrue();
	}

	@Test
	void idleLeaderHandsOverAtOnce() {
		this.leaving.quiesceAndHandOver();
		this.cluster.pass(ROUND_TRIPS);
		assertThat(this.second.leads()).isTrue();
		assertThat(this.second.last(LeadershipGranted.class).cause()).isEqualTo(GrantCause.HANDOFF);
		assertThat(this.first.last(LeadershipRevoked.class).cause()).isEqualTo(RevokeCause.SHUTDOWN);
		CompletionStage<Void> stopped = this.leaving.stop();
		this.cluster.pass(ROUND_TRIPS);
		assertThat(stopped.toCompletableFuture()).isDone();
		assertThat(this.first.events).filteredOn(LeadershipRevoked.class::isInstance).hasSize(2);
	}

	@Test
	void eachRoleMovesWhenItsOwnWorkHasEnded() {
		Lease work = this.first.leadership().enter().orElseThrow();
		this.leaving.quiesceAndHandOver();
		this.second.election.campaign(OTHER);
		this.cluster.pass(LONG);
		assertThat(this.second.election.leadership(OTHER).isLeader()).isTrue();
		assertThat(this.second.leads()).isFalse();
		assertThat(work.isHeld()).isTrue();
		work.close();
		// A candidate that leads another role lets others go first
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(this.second.leads()).isTrue();
	}

	@Test
	void drainTimeoutBeginsOnlyWhenTheCampaignsEnd() {
		Lease work = this.first.leadership().enter().orElseThrow();
		this.leaving.quiesceAndHandOver();
		this.cluster.pass(LONG);
		this.leaving.stop();
		this.cluster.pass(RoleSettings.defaults().drainTimeout().minus(ROUND_TRIPS));
		assertThat(work.isHeld()).isTrue();
		this.cluster.pass(ROUND_TRIPS.multipliedBy(2));
		assertThat(work.isHeld()).isFalse();
		assertThat(this.second.leads()).isFalse();
	}

	@Test
	void roleIsKeptUntilTheListenersHaveReturned() {
		boolean[] movedMeanwhile = { true };
		this.first.listener = (event) -> {
			if (event instanceof LeadershipRevoking && event.role().equals(TestCandidate.ROLE)) {
				this.cluster.pass(LONG);
				movedMeanwhile[0] = this.second.leads();
			}
		};
		this.leaving.quiesceAndHandOver();
		this.cluster.pass(LONG.plusSeconds(1));
		assertThat(movedMeanwhile[0]).isFalse();
		assertThat(this.second.leads()).isTrue();
	}

	@Test
	void noRoleMovesWhileThePreparationOfAnotherMayCallItsWork() {
		CompletableFuture<Void> prepared = new CompletableFuture<>();
		this.leaving.beforeStepDown(OTHER, (term, timeout) -> prepared);
		this.leaving.quiesceAndHandOver();
		this.cluster.pass(Duration.ofSeconds(3));
		assertThat(this.first.leads()).isTrue();
		prepared.complete(null);
		this.cluster.pass(ROUND_TRIPS);
		assertThat(this.second.leads()).isTrue();
	}

	@Test
	void instanceDoesNotTakeTheRoleAgainEvenIfItIsFree() {
		this.leaving.quiesceAndHandOver();
		this.cluster.pass(LONG);
		assertThat(this.second.leadership().status().candidates())
			.noneMatch((candidate) -> candidate.instanceId().equals(this.first.id()));
		this.second.election.stop();
		assertThat(this.first.command(new LeadershipCommand.Resume(PauseReason.OPERATOR),
				() -> this.cluster.pass(ROUND_TRIPS)))
			.isEqualTo(CommandResult.NOT_CAMPAIGNING);
		this.cluster.pass(LONG);
		assertThat(this.first.events).filteredOn(LeadershipGranted.class::isInstance).hasSize(2);
		assertThat(this.first.events).filteredOn(LeadershipRevoked.class::isInstance).hasSize(2);
	}

	@Test
	void applicationThatHasQuiescedTheElectionItselfKeepsItsRolesUntilTheEnd() {
		this.leaving.quiesce();
		this.leaving.quiesceAndHandOver();
		this.cluster.pass(LONG);
		assertThat(this.second.leads()).isFalse();
		this.leaving.stop();
		this.cluster.pass(ROUND_TRIPS);
		assertThat(this.second.leads()).isTrue();
	}

}
