package io.quorumlock.spring.leader;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for calls that arrive before the first election is over, on simulated nodes. */
class FirstCallTests {

	private static final Duration ELECTION = Duration.ofMillis(100);

	private final Cluster cluster = new Cluster(new World(7), 3);

	private final LeaderElection election = election();

	private final Reports reports = LeaderProxies.of(this.election, new Reports());

	@Test
	void callBeforeTheCampaignIsSkippedAtOnce() {
		assertThat(this.reports.later().toFuture()).isCompletedWithValue(null);
	}

	@Test
	void publisherWaitsWithoutBlockingAndThenRuns() {
		this.election.campaign("reports");
		CompletableFuture<String> result = this.reports.later().toFuture();
		assertThat(result).isNotDone();
		this.cluster.pass(ELECTION);
		assertThat(result).isCompletedWithValue("report");
	}

	@Test
	void callIsSkippedOnceAnotherLeaderIsFound() {
		election().campaign("reports");
		this.cluster.pass(ELECTION);
		this.election.campaign("reports");
		CompletableFuture<String> result = this.reports.later().toFuture();
		this.cluster.pass(ELECTION);
		assertThat(result).isCompletedWithValue(null);
	}

	@Test
	void cancelledCallKeepsNoPermit() {
		this.election.campaign("reports");
		this.reports.later().subscribe().dispose();
		this.cluster.pass(ELECTION);
		assertThat(this.election.leadership("reports").status().inFlight()).isZero();
	}

	private LeaderElection election() {
		return new QuorumLeaderElection(this.cluster.client().manager(), (role) -> RoleSettings.defaults(), (event) -> {
		}, Runnable::run);
	}

	static class Reports {

		@LeaderOnly("reports")
		CompletableFuture<String> soon() {
			return CompletableFuture.completedFuture("report");
		}

		@LeaderOnly("reports")
		String now() {
			return "report";
		}

		@LeaderOnly("reports")
		Mono<String> later() {
			return Mono.just("report");
		}

	}

}
