package io.quorumlock.verification.jobs.simulation;

import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.JobName;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobStatus.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.scheduling.annotation.Scheduled;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** Tests for deployments that change the schedule or the class of a job. */
class ChangedJobTests extends AbstractScenarioTests {

	@ParameterizedTest
	@ValueSource(classes = { Reports.class, Tenants.class })
	void laterTimeOfDayIsNotAppliedToThePast(Class<?> jobs) {
		Instance former = this.deployment.start(jobs, "cron=0 5 8 * * *");
		this.deployment.runTo("08:20");
		former.stop();
		this.deployment.start(jobs, "cron=0 10 8 * * *");
		this.deployment.runTo("08:30");
		assertThat(this.deployment.executions()).isNotEmpty().allMatch((run) -> run.dueAt().equals(at("08:05")));
	}

	@Test
	void otherZoneIsNotAppliedToThePast() {
		Instance former = this.deployment.start(Reports.class, "cron=0 5 8 * * *");
		this.deployment.runTo("08:30");
		former.stop();
		this.deployment.start(Reports.class, "cron=0 5 8 * * *", "zone=GMT-00:15");
		this.deployment.runTo("08:40");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:05"));
	}

	@Test
	void newScheduleCatchesUpOnWhatItHasMissedItself() {
		Instance former = this.deployment.start(Reports.class);
		this.deployment.runTo("08:11");
		former.stop();
		Instance changed = this.deployment.start(Reports.class, "cron=0 5/10 * * * *");
		this.deployment.runTo("08:12");
		changed.stop();
		this.deployment.runTo("08:17");
		this.deployment.start(Reports.class, "cron=0 5/10 * * * *");
		this.deployment.runTo("08:18");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"), at("08:15"));
	}

	@Test
	void cronThatIsEnabledAgainDoesNotCatchUp() {
		Instance former = this.deployment.start(Reports.class);
		this.deployment.runTo("08:11");
		former.stop();
		Instance disabled = this.deployment.start(Reports.class, "cron=-");
		this.deployment.runTo("08:35");
		disabled.stop();
		this.deployment.start(Reports.class);
		this.deployment.runTo("08:41");
		assertThat(this.deployment.executions()).extracting(Execution::since).containsExactly(at("08:10"), at("08:40"));
	}

	@Test
	void jobThatIsRenamedAndLaterRescheduledKeepsItsLastRun() {
		Instance former = this.deployment.start(Reports.class);
		this.deployment.runTo("08:11");
		former.stop();
		Instance renamed = this.deployment.start(RenamedReports.class);
		this.deployment.runTo("08:12");
		renamed.stop();
		assertThat(this.deployment.start(RenamedReports.class, "cron=0 0 9 * * *").status("write").last().dueAt())
			.isEqualTo(at("08:10"));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 60 })
	void jobCanBeRescheduledSomeSecondsAfterItsRenaming(int seconds) {
		Instance renamed = renameAroundARun(ReportsAtARate.class, RenamedReportsAtARate.class);
		this.deployment.runFor(seconds(seconds));
		renamed.stop();
		this.deployment.start(RenamedReportsAtARate.class, "rate=20m");
		this.deployment.runTo("08:29");
		assertThat(this.deployment.executions()).hasSize(2);
	}

	@Test
	void jobWithANameCanBeRescheduledRightAfterItsRenaming() {
		renameAroundARun(NamedReportsAtARate.class, RenamedNamedReportsAtARate.class).stop();
		this.deployment.start(RenamedNamedReportsAtARate.class, "rate=20m");
		this.deployment.runTo("08:29");
		assertThat(this.deployment.executions()).hasSize(2);
	}

	/**
	 * Starts the renamed job so shortly before a run of the former one that it has to put
	 * off copying the last run until its next poll.
	 */
	private Instance renameAroundARun(Class<?> before, Class<?> after) {
		this.deployment.takes("report", seconds(2));
		Instance former = this.deployment.start(before);
		this.deployment.runTo("08:09:59");
		Instance renamed = this.deployment.start(after, "first=5s");
		this.deployment.runTo("08:10:05");
		former.stop();
		assertThat(this.deployment.executions()).extracting(Execution::instance).containsExactly(former, former);
		return renamed;
	}

	@ParameterizedTest
	@ValueSource(strings = { "cron=0 0/10 * * * *", "cron=0 0 9 * * *" })
	void jobThatIsRenamedWhileDisabledKeepsItsLastRun(String cron) {
		Instance former = this.deployment.start(Reports.class);
		this.deployment.runTo("08:11");
		former.stop();
		for (Class<?> jobs : List.of(Reports.class, RenamedReports.class)) {
			Instance disabled = this.deployment.start(jobs, "cron=-");
			this.deployment.runFor(minutes(1));
			disabled.stop();
		}
		assertThat(this.deployment.start(RenamedReports.class, cron).status("write").last().dueAt())
			.isEqualTo(at("08:10"));
	}

	@Test
	void jobThatIsRenamedAndRescheduledAtOnceKeepsItsRuns() {
		Instance former = this.deployment.start(ReportsAtARate.class);
		this.deployment.runTo("08:11");
		former.stop();
		Instance renamed = this.deployment.start(RenamedReportsAtARate.class, "rate=20m");
		this.deployment.runTo("08:29");
		assertThat(this.deployment.executions()).hasSize(2);
		this.deployment.runTo("08:31");
		assertThat(renamed.outcomes("report")).hasSize(3);
	}

	@ParameterizedTest
	@ValueSource(strings = { "08:03", "08:12" })
	void rollbackOfTheClassAndTheScheduleKeepsTheLastRun(String time) {
		Instance first = this.deployment.start(ReportsAtARate.class, "rate=1m");
		this.deployment.runFor(seconds(5));
		first.stop();
		Instance changed = this.deployment.start(RenamedReportsAtARate.class, "rate=20s");
		this.deployment.runTo(time);
		changed.stop();
		this.deployment.start(ReportsAtARate.class, "rate=1m");
		this.deployment.executions().clear();
		this.deployment.runFor(seconds(30));
		assertThat(this.deployment.executions()).isEmpty();
		this.deployment.runFor(seconds(30));
		assertThat(this.deployment.executions()).hasSize(1);
	}

	/** The history of a frequent job is too short to show that it is another job. */
	@ParameterizedTest
	@ValueSource(strings = { "rate=2m", "rate=10s" })
	void jobsOfTwoProfilesKeepTheirOwnRunsThroughARestart(String rate) {
		Instance rare = this.deployment.start(RenamedReportsAtARate.class);
		this.deployment.runFor(seconds(5));
		this.deployment.start(ReportsAtARate.class, rate);
		this.deployment.runTo("08:15:05");
		rare.stop();
		Instance restarted = this.deployment.start(RenamedReportsAtARate.class);
		this.deployment.runTo("08:20:30");
		assertThat(restarted.status("report").runs()).extracting(HistoryEntry::instance)
			.containsExactly(restarted.name(), rare.name(), rare.name());
	}

	@Test
	void renamedClassSharesItsRunsDuringTheRollout() {
		this.deployment.start(Reports.class, "cron=0 * * * * *");
		this.deployment.runTo("08:00:30");
		Instance renamed = this.deployment.start(RenamedReports.class, "cron=0 * * * * *");
		this.deployment.runTo("08:05:30");
		assertThat(this.deployment.dueTimes("report")).hasSize(5).doesNotHaveDuplicates();
		assertThat(renamed.outcomes("write")).hasSize(5);
	}

	@ParameterizedTest
	@MethodSource
	void renamedJobKeepsItsPauseAndWhatItHasMissed(Class<?> before, String name, Class<?> after, String newName) {
		Instance former = this.deployment.start(before);
		this.deployment.runTo("08:11");
		former.pause(name);
		former.stop();
		Instance renamed = this.deployment.start(after);
		this.deployment.runTo("08:25");
		assertThat(this.deployment.executions()).allMatch((run) -> run.instance() == former);
		assertThat(renamed.status(newName).state()).isEqualTo(State.PAUSED);
		renamed.resume(newName);
		this.deployment.runTo("08:26");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"), at("08:20"));
	}

	static Stream<Arguments> renamedJobKeepsItsPauseAndWhatItHasMissed() {
		return Stream.of(Arguments.of(Reports.class, "report", RenamedReports.class, "write"),
				Arguments.of(NamedItems.class, "reports", RenamedItems.class, "reports"));
	}

	@Test
	void jobsThatShareALockKeepTheirOwnRuns() {
		this.deployment.start(2, SharedLock.class);
		this.deployment.runTo("08:21");
		assertThat(this.deployment.dueTimes("import")).containsExactly(at("08:10"), at("08:20"));
		assertThat(this.deployment.dueTimes("export")).containsExactly(at("08:10"), at("08:20"));
	}

	@ParameterizedTest
	@ValueSource(classes = { Reports.class, ReportsOfLeader.class })
	void firstRunThatIsCutShortIsCaughtUp(Class<?> jobs) {
		this.deployment.takes("report", minutes(1));
		Instance first = this.deployment.start(jobs);
		this.deployment.runTo("08:10:30");
		first.kill();
		this.deployment.runTo("08:15");
		this.deployment.start(jobs);
		this.deployment.runTo("08:19");
		assertThat(this.deployment.executions()).extracting(Execution::dueAt, Execution::end)
			.containsExactly(tuple(at("08:10"), Execution.End.KILLED), tuple(at("08:10"), Execution.End.SUCCEEDED));
	}

	static class RenamedReports extends JobBean {

		@Scheduled(cron = "${cron:0 0/10 * * * *}", zone = "UTC")
		@DistributedLock("report")
		void write() {
			this.work.perform("report");
		}

	}

	static class RenamedReportsAtARate extends ReportsAtARate {

	}

	static class NamedReportsAtARate extends JobBean {

		@Scheduled(initialDelayString = "${first:1s}", fixedRateString = "${rate:10m}")
		@DistributedLock("report")
		@JobName("reports")
		void report() {
			this.work.perform("report");
		}

	}

	static class RenamedNamedReportsAtARate extends NamedReportsAtARate {

	}

	static class NamedItems extends JobBean {

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@JobName("reports")
		void report() {
			this.jobs.forEach("report", List.of("a"), (id) -> this.work.perform("report"));
		}

	}

	static class RenamedItems extends JobBean {

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@JobName("reports")
		void write() {
			this.jobs.forEach("report", List.of("a"), (id) -> this.work.perform("report"));
		}

	}

	static class SharedLock extends JobBean {

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@DistributedLock("files")
		void importFiles() {
			this.work.perform("import");
		}

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@DistributedLock("files")
		void exportFiles() {
			this.work.perform("export");
		}

	}

}
