package io.quorumlock.spring.leader;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.World;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;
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

	@Test
	@RealTime
	void blockingCallWaitsAndThenRuns() throws Exception {
		this.election.campaign("reports");
		FutureTask<String> call = new FutureTask<>(this.reports::now);
		Thread caller = new Thread(call);
		caller.start();
		Await.until("the call waits", () -> caller.getState() == Thread.State.TIMED_WAITING || call.isDone());
		this.cluster.pass(ELECTION);
		assertThat(call.get()).isEqualTo("report");
	}

	private LeaderElection election() {
		return new QuorumLeaderElection(this.cluster.client().manager(), (role) -> RoleSettings.defaults(), (event) -> {
		}, Runnable::run);
	}

	static class Reports {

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
