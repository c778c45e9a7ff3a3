package io.quorumlock.verification.jobs.simulation;

import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests that finished work and pauses outlast failures of the store. */
@Tag("gate")
class StoreFailureTests extends AbstractScenarioTests {

	@ParameterizedTest
	@MethodSource
	void workThatEndsDuringAnOutageIsNotRepeated(Class<?> jobs, String job, String work) {
		this.deployment.takes(work, seconds(1));
		Instance instance = this.deployment.start(2, jobs).get(0);
		this.deployment.runUntilNext(work);
		this.deployment.store().goDown(seconds(4));
		this.deployment.runTo("08:15");
		assertThat(this.deployment.executions(work)).hasSize(1);
		assertThat(instance.outcomes(job)).containsExactly(Outcome.SUCCEEDED);
	}

	static Stream<Arguments> workThatEndsDuringAnOutageIsNotRepeated() {
		return Stream.of(Arguments.of(Reports.class, "report", "report"),
				Arguments.of(ReportsOfLeader.class, "report", "report"), Arguments.of(Tenants.class, "sync", "sync/a"));
	}

	@Test
	void lockIsKeptUntilTheRunIsSaved() {
		this.deployment.start(2, Reports.class);
		Execution run = this.deployment.runUntilNext("report");
		this.deployment.store().cutOff(run.instance().process(), seconds(15));
		this.deployment.runFor(seconds(14));
		assertThat(run.lease().isHeld()).isTrue();
		this.deployment.runFor(seconds(5));
		assertThat(run.lease().isHeld()).isFalse();
		assertThat(run.hasLostLease()).isFalse();
		assertThat(this.deployment.executions()).hasSize(1);
	}

	@Test
	void runThatIsDueDuringAnOutageFollowsIt() {
		this.deployment.start(2, Reports.class);
		this.deployment.runTo("08:09:50");
		this.deployment.store().goDown(minutes(1));
		this.deployment.runTo("08:11:10");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"));
	}

	@Test
	void shortOutageWarnsOnlyOfTheRunThatIsLost() {
		Instance catchingUp = this.deployment.start(Reports.class, "spring.application.name=one");
		Instance skipping = this.deployment.start(SkippingReports.class, "spring.application.name=two");
		this.deployment.runTo("08:09:50");
		this.deployment.store().goDown(seconds(40));
		this.deployment.runTo("08:12");
		assertThat(catchingUp.log()).anyMatch((line) -> line.contains("so it runs now"))
			.noneMatch((line) -> line.startsWith("WARN Scheduled method"));
		assertThat(skipping.log()).anyMatch((line) -> line.startsWith("WARN Scheduled method"));
	}

	@Test
	void roundThatCannotBeSavedIsLoggedOnce() {
		Instance instance = this.deployment.start(Tenants.class);
		this.deployment.runTo("08:09:50");
		this.deployment.store().refuseSaves(minutes(2));
		this.deployment.runTo("08:11:45");
		assertThat(instance.log()).filteredOn((line) -> line.contains("waits until an instance can run it")).hasSize(1);
		this.deployment.runTo("08:15");
		assertThat(this.deployment.executions("sync/a")).hasSize(1);
	}

	@Test
	void instancesRestoreAPauseThatTheStoreHasLost() {
		List<Instance> instances = this.deployment.start(2, Reports.class);
		instances.get(0).pause("report");
		this.deployment.runTo("08:01");
		instances.get(0).stop();
		this.deployment.store().crash(seconds(5));
		this.deployment.runTo("08:05");
		instances.get(1).stop();
		Instance next = this.deployment.start(Reports.class);
		this.deployment.runTo("08:15");
		assertThat(this.deployment.executions()).isEmpty();
		assertThat(next.status("report").paused().instance()).isEqualTo("pod-0");
	}

	@ParameterizedTest
	@MethodSource("workThatEndsDuringAnOutageIsNotRepeated")
	void instancesThatHaveNotSeenALostPauseWaitForTheOneThatHas(Class<?> jobs, String job, String work) {
		List<Instance> instances = this.deployment.start(3, jobs);
		this.deployment.runTo("08:09:50");
		instances.get(2).pause(job);
		this.deployment.store().crash(seconds(5));
		// It reaches the store one or two seconds after the quarantine has ended
		instances.get(2).stall(seconds(32));
		this.deployment.runTo("08:15");
		assertThat(this.deployment.executions(work)).isEmpty();
	}

	@Test
	void scheduleThatIsChangedAfterALossOfDataIsNotAppliedToThePast() {
		Instance former = this.deployment.start(Reports.class);
		this.deployment.runTo("08:10:30");
		this.deployment.store().crash(seconds(5));
		this.deployment.runTo("08:12");
		former.runNow("report");
		this.deployment.runTo("08:14");
		former.stop();
		this.deployment.start(Reports.class, "cron=0 13 8 * * *");
		this.deployment.runTo("08:15");
		assertThat(this.deployment.executions()).hasSize(2);
	}

	@Test
	void cronThatIsEnabledDuringALossOfDataDoesNotCatchUp() {
		Instance former = this.deployment.start(Reports.class);
		this.deployment.runTo("08:11");
		former.stop();
		this.deployment.start(Reports.class, "cron=-");
		this.deployment.runTo("08:25");
		// The next instance reads the last run, but fails to save its schedule
		this.deployment.store().refuseSaves(seconds(5));
		this.deployment.start(Reports.class);
		this.deployment.runFor(seconds(2));
		this.deployment.store().crash(seconds(5));
		this.deployment.runTo("08:31");
		assertThat(this.deployment.executions()).extracting(Execution::since).containsExactly(at("08:10"), at("08:30"));
	}

	@Test
	void laterResumeWinsOverARestoredPause() {
		List<Instance> instances = this.deployment.start(2, Reports.class);
		instances.get(0).pause("report");
		this.deployment.runTo("08:01");
		instances.get(0).stall(minutes(2));
		instances.get(1).resume("report");
		instances.get(1).stall(minutes(4));
		this.deployment.store().crash(seconds(5));
		this.deployment.runTo("08:11");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"));
		assertThat(instances).allSatisfy((instance) -> assertThat(instance.status("report").paused()).isNull());
	}

}
