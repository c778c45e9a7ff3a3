package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.spring.schedule.polling.JobListener;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.spring.schedule.stored.JobStatus.State;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.scheduling.annotation.Scheduled;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** Tests for what an operator sees of a job, and what pauses and extra runs do. */
@Tag("gate")
class OperatorTests extends AbstractScenarioTests {

	@Test
	void pauseOutlastsAllInstancesAndWhatWasMissedRunsAfterIt() {
		Instance first = this.deployment.start(Reports.class);
		this.deployment.runTo("08:11");
		first.pause("report");
		first.stop();
		List<Instance> instances = this.deployment.start(2, Reports.class);
		this.deployment.runTo("08:35");
		JobStatus status = instances.get(0).status("report");
		assertThat(status.state()).isEqualTo(State.PAUSED);
		assertThat(status.paused().instance()).isEqualTo("pod-0");
		assertThat(status.overdue()).isNull();
		instances.get(1).resume("report");
		instances.get(1).kill();
		this.deployment.runTo("08:36");
		assertThat(this.deployment.executions()).extracting(Execution::since, Execution::dueAt, Execution::end)
			.startsWith(tuple(at("08:10"), at("08:10"), Execution.End.SUCCEEDED))
			.endsWith(tuple(at("08:20"), at("08:30"), Execution.End.SUCCEEDED));
	}

	@Test
	void runByHandOnAClockThatIsBehindDoesNotMakeTheLastTimeDueAgain() {
		this.deployment.runTo("08:01");
		this.deployment.start(Reports.class);
		Instance behind = this.deployment.start(Reports.class);
		this.deployment.runTo("08:10:10");
		behind.process().setClockAhead(seconds(-30));
		behind.run(() -> behind.jobs().run("report"));
		this.deployment.runTo("08:12");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"), at("08:10:00.001"));
	}

	@Test
	void pauseEndsByItself() {
		Instance instance = this.deployment.start(Reports.class);
		instance.run(() -> instance.jobs().pause("report", at("08:15")));
		assertThat(this.deployment.runUntilNext("report").startedAt()).isBetween(at("08:15"), at("08:15:05"));
	}

	@Test
	void operatorRunsAJobThatIsPausedAndNotDue() {
		Instance instance = this.deployment.start(Reports.class);
		this.deployment.runTo("08:11");
		instance.pause("report");
		instance.runNow("report");
		this.deployment.runTo("08:25");
		assertThat(this.deployment.executions()).hasSize(2);
		assertThat(instance.outcomes("report")).containsExactly(Outcome.SUCCEEDED, Outcome.SUCCEEDED);
	}

	@Test
	void allInstancesSeeWhatRunsAndTheRootCauseOfAFailure() {
		this.deployment.takes("report", minutes(1));
		this.deployment.fails("report");
		List<Instance> instances = this.deployment.start(2, Reports.class);
		Instance runner = this.deployment.runUntilNext("report").instance();
		Instance other = other(instances, runner);
		this.deployment.runFor(seconds(1));
		assertThat(other.status("report").state()).isEqualTo(State.RUNNING);
		assertThat(other.status("report").next()).isEqualTo(at("08:20"));
		other.pause("report");
		assertThat(this.deployment.now()).as("a pause does not wait for the run").isBefore(at("08:10:02"));
		this.deployment.runTo("08:12");
		HistoryEntry failed = latest(other, "report");
		assertThat(failed.outcome()).isEqualTo(Outcome.FAILED);
		assertThat(failed.error()).contains("IOException: No paper").doesNotContain("tray");
		assertThat(failed.instance()).isEqualTo(runner.name());
		assertThat(failed.duration()).isBetween(seconds(60), seconds(61));
	}

	@Test
	void runNowAfterAFailureRepeatsThatDueTimeAndLeavesTheScheduleAlone() {
		this.deployment.fails("report");
		List<Instance> instances = this.deployment.start(2, Reports.class);
		Instance runner = this.deployment.runUntilNext("report").instance();
		this.deployment.runTo("08:15");
		this.deployment.fails();
		other(instances, runner).runNow("report");
		this.deployment.runTo("08:21");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"), at("08:10"), at("08:20"));
		assertThat(runner.outcomes("report")).containsExactly(Outcome.FAILED, Outcome.SUCCEEDED, Outcome.SUCCEEDED);
	}

	@Test
	void runNowDoesNotHideWhatWasSkipped() {
		Instance instance = this.deployment.start(SkippingReports.class);
		this.deployment.runTo("08:19");
		this.deployment.store().goDown(minutes(3));
		this.deployment.runTo("08:25");
		instance.runNow("report");
		this.deployment.runTo("08:26");
		assertThat(instance.outcomes("report")).containsExactly(Outcome.SUCCEEDED, Outcome.SKIPPED, Outcome.SUCCEEDED);
	}

	@Test
	void jobIsOverdueWhileAnotherOneOccupiesTheScheduler() {
		this.deployment.takes("other", minutes(5));
		Instance instance = this.deployment.start(BusyScheduler.class);
		this.deployment.runTo("08:10:05");
		assertThat(instance.status("report").state()).isEqualTo(State.WAITING);
		this.deployment.runTo("08:12");
		JobStatus late = instance.status("report");
		assertThat(late.state()).isEqualTo(State.OVERDUE);
		assertThat(late.overdue()).isBetween(seconds(120), seconds(121));
		this.deployment.runTo("08:15");
		assertThat(instance.status("report").state()).isEqualTo(State.WAITING);
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"));
	}

	@Test
	void runThatHangsIsOverdueOnceItHasOutlastedItsNextTime() {
		Instance instance = this.deployment.start(2, Reports.class).get(0);
		this.deployment.runTo("08:11");
		this.deployment.takes("report", minutes(60));
		this.deployment.runTo("08:29");
		assertThat(instance.status("report").state()).isEqualTo(State.RUNNING);
		this.deployment.runTo("08:31");
		assertThat(instance.status("report").state()).isEqualTo(State.OVERDUE);
	}

	@Test
	void runIsNotOverdueOnAnInstanceWhoseClockIsAhead() {
		this.deployment.setLargestSkew(seconds(25));
		this.deployment.takes("report", seconds(2));
		List<Instance> instances = this.deployment.start(4, ReportsAtARate.class, "rate=3s");
		for (int second = 0; second < 60; second++) {
			this.deployment.runFor(seconds(1));
			assertThat(instances).allSatisfy((instance) -> assertThat(instance.status("report").overdue()).isNull());
		}
	}

	@Test
	void statusNamesTheScheduleItsZoneAndTheNextTime() {
		JobStatus status = this.deployment.start(Reports.class, "cron=0 30 9 * * *", "zone=Europe/Berlin")
			.status("report");
		assertThat(status.schedule()).contains("0 30 9 * * *");
		assertThat(status.zone()).isEqualTo("Europe/Berlin");
		assertThat(status.next()).isEqualTo(at("08:30"));
	}

	@ParameterizedTest
	@MethodSource
	void eachRunIsReportedOnceWithItsOutcomeAndDuration(Class<?> jobs, String work) {
		List<Outcome> outcomes = new ArrayList<>();
		JobListener listener = new JobListener() {

			@Override
			public void added(String job) {
			}

			@Override
			public void ended(String job, Outcome outcome, Duration duration) {
				assertThat(duration).isBetween(seconds(7), seconds(10));
				outcomes.add(outcome);
			}

		};
		this.deployment.takes(work, seconds(7));
		this.deployment.start(2, jobs).forEach((instance) -> instance.bean(JobCoordinator.class).addListener(listener));
		this.deployment.runTo("08:15");
		this.deployment.fails(work);
		this.deployment.runTo("08:25");
		assertThat(outcomes).containsExactly(Outcome.SUCCEEDED, Outcome.FAILED);
	}

	static Stream<Arguments> eachRunIsReportedOnceWithItsOutcomeAndDuration() {
		return Stream.of(Arguments.of(Reports.class, "report"), Arguments.of(Tenants.class, "sync/a"));
	}

	static class BusyScheduler extends Reports {

		@Scheduled(cron = "0 9 8 * * *", zone = "UTC")
		void other() {
			this.work.perform("other");
		}

	}

}
