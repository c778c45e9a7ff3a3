package io.quorumlock.spring.leader;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.campaign.ElectionAccess;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.spring.leader.FirstCallTests.Reports;
import io.quorumlock.testing.SteppedEngine;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for blocking calls that arrive before the first election is over. They need a
 * {@link SteppedEngine}, because the simulation takes every thread for the engine thread.
 */
class BlockingFirstCallTests {

	private final SteppedEngine engine = new SteppedEngine();

	private final LeaderElection election = ElectionAccess.election(this.engine.engine(),
			(role) -> RoleSettings.defaults(), (event) -> {
			}, (role) -> Runnable::run);

	private final Reports reports = LeaderProxies.of(this.election, new Reports());

	@Test
	@RealTime
	void blockingCallWaitsAndThenRuns() throws Exception {
		this.election.campaign("reports");
		FutureTask<String> call = new FutureTask<>(this.reports::now);
		Thread caller = new Thread(call);
		caller.start();
		Await.until("the call waits", () -> caller.getState() == Thread.State.TIMED_WAITING || call.isDone());
		this.engine.settle();
		assertThat(call.get()).isEqualTo("report");
	}

	@Test
	void eventLoopDoesNotWait() {
		assertSkippedWithoutWaiting(() -> onEventLoop(this.reports::now));
		assertThat(onEventLoop(this.reports::now)).isEqualTo("report");
	}

	@Test
	void eventLoopDoesNotWaitForAMethodThatReturnsAFuture() {
		assertSkippedWithoutWaiting(() -> onEventLoop(this.reports::soon).join());
		assertThat(onEventLoop(this.reports::soon)).isCompletedWithValue("report");
	}

	@Test
	void engineThreadDoesNotWait() {
		assertSkippedWithoutWaiting(() -> {
			FutureTask<String> call = new FutureTask<>(this.reports::now);
			this.engine.timers().asEngine(call);
			return call.get();
		});
	}

	/**
	 * The election stands still during the call. A call that waits therefore reaches its
	 * limit, and ends the wait of the publisher as well.
	 */
	private void assertSkippedWithoutWaiting(Callable<String> call) {
		this.election.campaign("reports");
		CompletableFuture<String> patient = this.reports.later().toFuture();
		assertThat(Mono.fromCallable(call).block()).isNull();
		assertThat(patient).isNotDone();
		this.engine.settle();
		assertThat(patient).isCompletedWithValue("report");
	}

	private <T> T onEventLoop(Callable<T> call) {
		return Mono.fromCallable(call).subscribeOn(Schedulers.parallel()).block();
	}

}
