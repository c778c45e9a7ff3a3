package io.quorumlock.verification.jobs.simulation;

import java.util.List;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.JobStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests that a job follows when Spring cancels or replaces its task at run time. */
class ReplacedTaskTests extends AbstractScenarioTests {

	@ParameterizedTest
	@CsvSource({ "Reports, report", "ReportsOfLeader, report", "Tenants, sync/a" })
	void cronIsSwitchedOnMovedAndSwitchedOff(String type, String work) throws ClassNotFoundException {
		List<Instance> instances = this.deployment.start(2,
				Class.forName(AbstractScenarioTests.class.getName() + "$" + type), RefreshScope.PROPERTY, "cron=-");
		refreshAt("08:01:30", instances, "cron=0 * * * * *");
		refreshAt("08:03:30", instances, "cron=0 0 0 29 2 *");
		this.deployment.runTo("08:05");
		assertThat(instances.get(0).bean(JobCoordinator.class).status()).singleElement()
			.returns("cron 0 0 0 29 2 *", JobStatus::schedule)
			.returns(JobStatus.State.WAITING, JobStatus::state);
		refreshAt("08:05:30", instances, "cron=0 * * * * *");
		refreshAt("08:06:30", instances, "cron=-");
		assertThat(instances.get(0).bean(JobCoordinator.class).status()).isEmpty();
		refreshAt("08:08:30", instances, "cron=0 * * * * *");
		this.deployment.runTo("08:09:30");
		assertThat(this.deployment.executions(work)).extracting(Execution::since)
			.containsExactly(at("08:02"), at("08:03"), at("08:06"), at("08:09"));
	}

	@Test
	void timesWhileAJobWasSwitchedOffAreNotCaughtUpAfterALossOfData() {
		List<Instance> instances = this.deployment.start(1, Reports.class, RefreshScope.PROPERTY, "cron=0 * * * * *");
		refreshAt("08:01:30", instances, "cron=-");
		this.deployment.runTo("08:02");
		this.deployment.store().crash(seconds(1));
		refreshAt("08:03:30", instances, "cron=0 * * * * *");
		this.deployment.runTo("08:04:30");
		assertThat(this.deployment.executions()).extracting(Execution::since).containsExactly(at("08:01"), at("08:04"));
	}

	@Test
	void shorterPeriodAppliesAtOnce() {
		List<Instance> instances = this.deployment.start(2, ReportsAtARate.class, RefreshScope.PROPERTY);
		refreshAt("08:01", instances, "rate=10s");
		this.deployment.runTo("08:01:55");
		assertThat(this.deployment.executions()).hasSize(1 + 6);
	}

	@Test
	void refreshThatChangesNothingRepeatsNoRun() {
		List<Instance> instances = this.deployment.start(2, ReportsAtARate.class, RefreshScope.PROPERTY);
		refreshAt("08:01", instances);
		this.deployment.runTo("08:02");
		assertThat(this.deployment.executions()).hasSize(1);
	}

	@Test
	void timeThatPassesBeforeTheBeanIsCreatedAgainIsCaughtUp() {
		Instance instance = this.deployment.start(TwoSchedules.class, RefreshScope.PROPERTY);
		this.deployment.runTo("08:01:30");
		// Spring Framework 6 does not cancel the tasks of a proxy by itself
		cancelAll(instance);
		instance.run(instance.scope()::destroyBeans);
		this.deployment.runTo("08:03:30");
		assertThat(instance.status("report").state()).isEqualTo(JobStatus.State.OVERDUE);
		instance.run(instance.scope()::createBeans);
		this.deployment.runTo("08:03:40");
		assertThat(this.deployment.executions()).extracting(Execution::since).containsExactly(at("08:01"), at("08:02"));
	}

	@Test
	void refreshedInstanceSharesItsRunsWithARenamedClass() {
		refreshAt("08:00:30", this.deployment.start(1, Reports.class, RefreshScope.PROPERTY), "cron=0 * * * * *");
		this.deployment.start(ChangedJobTests.RenamedReports.class, "cron=0 * * * * *");
		this.deployment.runTo("08:02:30");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:01"), at("08:02"));
	}

	@Test
	void cancelledScheduleEndsWhileTheOtherOneGoesOn() {
		Instance instance = this.deployment.start(TwoSchedules.class);
		this.deployment.runTo("08:02:30");
		instance.run(() -> scheduling(instance).getScheduledTasks()
			.stream()
			.filter((task) -> ((CronTask) task.getTask()).getExpression().startsWith("0 1/2"))
			.forEach(ScheduledTask::cancel));
		this.deployment.runTo("08:05:30");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:01"), at("08:02"), at("08:04"));
	}

	@Test
	void cancelledJobRunsOnlyByHand() {
		Instance instance = this.deployment.start(TwoSchedules.class);
		cancelAll(instance);
		this.deployment.runTo("08:02:30");
		assertThat(this.deployment.executions()).isEmpty();
		instance.runNow("report");
		this.deployment.runTo("08:04:30");
		assertThat(this.deployment.executions()).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(classes = { Reports.class, Tenants.class })
	void beanThatIsRegisteredAgainGetsItsNewSchedule(Class<?> jobs) {
		for (Instance instance : this.deployment.start(2, jobs)) {
			cancelAll(instance);
			instance.set("cron=0 * * * * *");
			instance.run(() -> scheduling(instance).postProcessAfterInitialization(instance.bean(jobs), "any"));
		}
		this.deployment.runTo("08:02:30");
		assertThat(this.deployment.dueTimes((jobs == Reports.class) ? "report" : "sync/a")).containsExactly(at("08:01"),
				at("08:02"));
	}

	@Test
	void taskFromCodeTakesThePlaceOfACancelledOne() {
		List<Instance> instances = List.of(startWithRegistrar("cron=0 * * * * *"),
				startWithRegistrar("cron=0 * * * * *"));
		for (Instance instance : instances) {
			cancelAll(instance);
			scheduleInCode(instance, "10,20 1 * * * *");
		}
		this.deployment.runTo("08:03");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:01:10"), at("08:01:20"));
		assertThat(instances.get(0).status("report")).returns(JobStatus.State.WAITING, JobStatus::state)
			.returns(at("09:01:10"), JobStatus::next);
	}

	@Test
	void jobIsSwitchedOnAfterATaskFromCodeHasCalledItsMethod() {
		List<Instance> instances = List.of(startWithRegistrar("cron=-"), startWithRegistrar("cron=-"));
		instances.forEach((instance) -> scheduleInCode(instance, "0 1 * * * *"));
		refreshAt("08:01:30", instances, "cron=0 * * * * *");
		this.deployment.runTo("08:02:30");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:01"), at("08:02"));
	}

	private void refreshAt(String time, List<Instance> instances, String... properties) {
		this.deployment.runTo(time);
		instances.forEach((instance) -> instance.run(() -> instance.refresh(properties)));
	}

	private Instance startWithRegistrar(String cron) {
		Instance instance = this.deployment.create(List.of(Reports.class), RefreshScope.PROPERTY, cron);
		instance.context().getBeanFactory().registerSingleton("registrar", new KeptRegistrar());
		return instance.call(instance::boot);
	}

	private static void scheduleInCode(Instance instance, String cron) {
		instance.run(() -> instance.bean(KeptRegistrar.class).registrar
			.scheduleCronTask(new CronTask(instance.bean(Reports.class)::report, cron)));
	}

	private static void cancelAll(Instance instance) {
		instance.run(() -> scheduling(instance).getScheduledTasks().forEach(ScheduledTask::cancel));
	}

	private static ScheduledAnnotationBeanPostProcessor scheduling(Instance instance) {
		return instance.bean(ScheduledAnnotationBeanPostProcessor.class);
	}

	static class TwoSchedules extends JobBean {

		@Scheduled(cron = "0 1/2 * * * *", zone = "UTC")
		@Scheduled(cron = "0 2/2 * * * *", zone = "UTC")
		@DistributedLock("report")
		void report() {
			this.work.perform("report");
		}

	}

	static class KeptRegistrar implements SchedulingConfigurer {

		private ScheduledTaskRegistrar registrar;

		@Override
		public void configureTasks(ScheduledTaskRegistrar given) {
			this.registrar = given;
		}

	}

}
