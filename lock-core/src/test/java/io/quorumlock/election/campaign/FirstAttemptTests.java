package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.PauseReason;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.Roles;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link FirstAttempt}, in virtual time. */
class FirstAttemptTests {

	private static final Duration ROUND_TRIPS = Duration.ofMillis(100);

	private final Cluster cluster = new Cluster(new World(7), 3);

	private final TestCandidate candidate = new TestCandidate(this.cluster.client());

	@Test
	void thereIsNothingToWaitForWithoutACampaign() {
		assertThat(firstAttempt(this.candidate)).isNull();
	}

	@Test
	void endsOnlyWhenTheGateIsOpen() {
		this.candidate.campaign();
		CompletableFuture<Boolean> leads = firstAttempt(this.candidate).thenApply((ended) -> this.candidate.leads());
		this.cluster.pass(ROUND_TRIPS);
		assertThat(leads).isCompletedWithValue(true);
		assertThat(firstAttempt(this.candidate)).isNull();
	}

	@Test
	void endsWhenAnotherLeaderIsFound() {
		new TestCandidate(this.cluster.client()).campaign();
		this.cluster.pass(ROUND_TRIPS);
		this.candidate.campaign();
		CompletableFuture<Void> first = firstAttempt(this.candidate);
		this.cluster.pass(ROUND_TRIPS);
		assertThat(first).isCompleted();
		this.candidate.campaign();
		assertThat(firstAttempt(this.candidate)).isNull();
	}

	@Test
	void endsWithTheCampaign() {
		this.candidate.campaign();
		CompletableFuture<Void> first = firstAttempt(this.candidate);
		this.candidate.election.quiesce();
		this.cluster.pass(ROUND_TRIPS);
		assertThat(first).isCompleted();
	}

	@Test
	void beginsAgainWhenASuspendedApplicationResumes() {
		suspend(this.candidate);
		this.candidate.leadership().command(new LeadershipCommand.Resume(PauseReason.SUSPENDED));
		CompletableFuture<Boolean> leads = firstAttempt(this.candidate).thenApply((ended) -> this.candidate.leads());
		this.cluster.pass(Duration.ofSeconds(3));
		assertThat(leads).isCompletedWithValue(true);
	}

	@Test
	void endsAtItsLimitIfTheOutcomeTakesLonger() {
		TestCandidate coolingDown = new TestCandidate(this.cluster.client(),
				Roles.withDrain(RoleSettings.defaults(), Duration.ofSeconds(20), false, Duration.ofHours(1)));
		suspend(coolingDown);
		coolingDown.leadership().command(new LeadershipCommand.Resume(PauseReason.SUSPENDED));
		this.cluster.pass(Duration.ofSeconds(2));
		CompletableFuture<Void> first = firstAttempt(coolingDown);
		this.cluster.pass(Duration.ofMillis(2900));
		assertThat(first).isNotDone();
		this.cluster.pass(Duration.ofMillis(200));
		assertThat(first).isCompleted();
	}

	private void suspend(TestCandidate leader) {
		leader.campaign();
		this.cluster.pass(ROUND_TRIPS);
		leader.command(new LeadershipCommand.Pause(PauseReason.SUSPENDED), () -> this.cluster.pass(ROUND_TRIPS));
	}

	private static CompletableFuture<Void> firstAttempt(TestCandidate of) {
		return ((QuorumLeaderElection) of.election).firstAttempt(TestCandidate.ROLE);
	}

}
