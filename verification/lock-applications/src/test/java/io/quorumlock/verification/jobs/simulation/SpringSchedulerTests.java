package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.util.List;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.spring.schedule.stored.JobStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a locked job gets from Spring what it would get without the lock. These are
 * the cases that the tests on Spring's real scheduler, in the package {@code scheduler},
 * do not cover.
 */
class SpringSchedulerTests extends AbstractScenarioTests {

	@Test
	void catchUpTakeOverAndOperatorsRunOfALeaderAreTheSchedulers() {
		this.deployment.fails("report");
		Instance first = this.deployment.start(ReportsOfLeader.class);
		this.deployment.runTo("08:01");
		first.stop();
		this.deployment.runTo("08:15");
		List<Instance> instances = this.deployment.start(2, ReportsOfLeader.class);
		this.deployment.runTo("08:19");
		Instance killed = this.deployment.runUntilNext("report").instance();
		killed.kill();
		this.deployment.runTo("08:22");
		Instance survivor = other(instances, killed);
		survivor.runNow("report");
		this.deployment.runTo("08:23");
		assertThat(this.deployment.executions()).hasSize(4).allSatisfy((run) -> {
			assertThat(run.thread()).isEqualTo(SimulatedApplication.SCHEDULER);
			assertThat(run.isDecorated()).isTrue();
		});
		assertThat(survivor.errors())
			.hasSameSizeAs(this.deployment.executions().stream().filter((run) -> run.instance() == survivor).toList())
			.allMatch(Work.Failure.class::isInstance);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void nothingRunsBeforeTheInitialDelay(boolean locks) {
		Instance first = this.deployment.start(ReportsAtARate.class, "lock.enabled=" + locks);
		this.deployment.runTo("08:01");
		first.stop();
		this.deployment.runTo("08:30");
		this.deployment.start(ReportsAtARate.class, "lock.enabled=" + locks, "first=5m");
		assertThat(this.deployment.runUntilNext("report").startedAt()).isBetween(at("08:35"), at("08:35:01"));
	}

	@Test
	void springSchedulesTwiceIfAConfigurerStartsTheRegistrar() {
		Instance instance = this.deployment.create(List.of(Reports.class, EarlyStart.class), "lock.enabled=false");
		instance.call(instance::boot);
		this.deployment.runTo("08:11");
		assertThat(this.deployment.executions("report")).hasSize(2);
	}

	@Test
	void jobThatSpringHasScheduledTwiceIsReported() {
		Instance twice = this.deployment.create(List.of(Reports.class, EarlyStart.class));
		twice.call(twice::boot);
		Instance once = this.deployment.start(Reports.class);
		assertThat(twice.log()).filteredOn((line) -> line.contains("afterPropertiesSet()")).hasSize(1);
		assertThat(once.log()).noneMatch((line) -> line.contains("afterPropertiesSet()"));
	}

	@Test
	void shutdownWaitsForRunningItemsAndLeavesTheOthers() {
		this.deployment.takes("sync/a", seconds(50));
		this.deployment.takes("sync/b", seconds(50));
		this.deployment.setItems(List.of("a", "b"));
		Instance instance = this.deployment.start(Tenants.class, "threads=1", "await-termination-seconds=60");
		this.deployment.runTo("08:10:02");
		instance.stop();
		assertThat(items()).extracting(Execution::end).containsExactly(Execution.End.SUCCEEDED);
		Instance next = this.deployment.start(Tenants.class);
		this.deployment.runTo("08:15");
		assertThat(items()).extracting(Execution::what).containsExactlyInAnyOrder("sync/a", "sync/b");
		assertThat(next.outcomes("sync")).containsExactly(Outcome.SUCCEEDED);
	}

	@Test
	void onlyTheFirstFailureOfTheItemsReachesTheErrorHandler() {
		this.deployment.fails("sync/a", "sync/b");
		Instance instance = this.deployment.start(Tenants.class);
		this.deployment.runTo("08:11");
		assertThat(items()).hasSize(3);
		assertThat(instance.errors()).hasSize(1);
	}

	@Test
	void methodThatIsRegisteredInCodeRunsOnceForEachTickWithoutCatchUp() {
		List<Instance> instances = this.deployment.start(3, InCode.class);
		this.deployment.runTo("08:21");
		instances.forEach(Instance::stop);
		this.deployment.runTo("08:35");
		this.deployment.start(InCode.class);
		this.deployment.runTo("08:41");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"), at("08:20"), at("08:40"));
	}

	@Test
	void stoppedContextRunsNothingUntilItIsStartedAgain() {
		Instance instance = this.deployment.start(Reports.class);
		this.deployment.runTo("08:05");
		instance.run(instance.context()::stop);
		this.deployment.runTo("08:15");
		assertThat(this.deployment.executions()).isEmpty();
		instance.run(instance.context()::start);
		this.deployment.runTo("08:16");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"));
	}

	@Test
	void methodWithItemsNeverOverlapsWithItselfOnOneInstance() {
		this.deployment.takes("ids", minutes(12));
		Instance instance = this.deployment.start(Tenants.class, "pool-size=3");
		this.deployment.runTo("08:15");
		instance.runNow("sync");
		this.deployment.runTo("08:21");
		assertThat(this.deployment.executions("ids")).hasSize(1);
		this.deployment.takes("ids", seconds(1));
		this.deployment.runTo("08:23");
		assertThat(this.deployment.executions("ids")).hasSize(2);
	}

	/** Spring's own call may still run on Spring Framework 6, which cancels it later. */
	@Test
	void catchUpThatWaitsForAThreadIsDroppedAtShutdown() {
		this.deployment.takes("other", seconds(80));
		Instance instance = this.deployment.start(OperatorTests.BusyScheduler.class, "await-termination-seconds=60");
		this.deployment.runTo("08:10:10");
		instance.stop();
		assertThat(instance.log()).noneMatch((line) -> line.contains("no instance ran it"));
		assertThat(instance.errors()).isEmpty();
	}

	@Test
	void tasksForSeveralTenantsThatCallOneMethodAllRun() {
		List<Instance> instances = this.deployment.start(2, ForEachTenant.class);
		this.deployment.runTo("08:21");
		for (String tenant : List.of("a", "b", "c")) {
			assertThat(this.deployment.executions(tenant)).as(tenant)
				.anyMatch((run) -> run.startedAt().isBefore(at("08:11")))
				.anyMatch((run) -> run.startedAt().isAfter(at("08:19")));
		}
		assertThat(instances.get(0).log()).filteredOn((line) -> line.contains("runs on every instance")).hasSize(1);
	}

	@Test
	void stepsOfATaskInCodeRunInTheirOrderOnOneInstance() {
		this.deployment.takes("load", seconds(5));
		this.deployment.start(3, TwoStepsInCode.class);
		this.deployment.runTo("08:11");
		assertThat(this.deployment.executions()).extracting(Execution::what).containsExactly("load", "publish");
		assertThat(this.deployment.executions().get(1).startedAt()).isAfter(at("08:10:05"));
	}

	@Test
	void jobWhoseLockAnotherJobHoldsTakesNoThreadOfTheScheduler() {
		this.deployment.takes("long", minutes(5));
		this.deployment.takes("beat", Duration.ZERO);
		this.deployment.start(LongHolder.class);
		this.deployment.start(WithHeartbeat.class);
		this.deployment.runTo("08:13");
		assertThat(this.deployment.executions("beat"))
			.filteredOn((heartbeat) -> heartbeat.startedAt().isAfter(at("08:11")))
			.hasSizeBetween(239, 241);
		this.deployment.runTo("08:14:05");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"));
	}

	@Test
	void frequentJobThatRetainsItsLockIsNeverOverdue() {
		this.deployment.takes("report", Duration.ofMillis(900));
		List<Instance> instances = this.deployment.start(2, ReportsAtARate.class, "rate=1s",
				"lock.locks.report.retain=5s");
		for (int second = 0; second < 60; second++) {
			this.deployment.runFor(seconds(1));
			assertThat(instances).allSatisfy(
					(instance) -> assertThat(instance.bean(JobCoordinator.class).status("report").overdue()).isNull());
		}
	}

	@Test
	void jobOfABeanThatNobodyCreatesIsOverdue() {
		Instance instance = this.deployment.start(LazyReports.class);
		this.deployment.runTo("08:12");
		assertThat(instance.status("report").state()).isEqualTo(JobStatus.State.OVERDUE);
		assertThat(instance.log()).noneMatch((line) -> line.contains("No task"));
	}

	@Test
	void jobThatSpringSchedulesWithoutItsProxyIsReported() {
		Instance instance = this.deployment.start(InACycle.class);
		assertThat(instance.log()).anyMatch((line) -> line.contains("WITHOUT its lock"));
		assertThat(this.deployment.start(Reports.class).log()).noneMatch((line) -> line.contains("WITHOUT"));
	}

	private List<Execution> items() {
		return this.deployment.executions().stream().filter((each) -> each.what().startsWith("sync/")).toList();
	}

	@Lazy
	static class LazyReports extends Reports {

	}

	static class InACycle extends Reports {

		@Autowired
		InACycle self;

	}

	static class LongHolder extends JobBean {

		@Scheduled(cron = "0 9 8 * * *", zone = "UTC")
		@DistributedLock("report")
		void hold() {
			this.work.perform("long");
		}

	}

	static class WithHeartbeat extends Reports {

		@Scheduled(fixedDelay = 500)
		void heartbeat() {
			this.work.perform("beat");
		}

	}

	static class ForEachTenant extends JobBean implements SchedulingConfigurer {

		private final ThreadLocal<String> tenant = new ThreadLocal<>();

		@Autowired
		private ApplicationContext context;

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			ForEachTenant proxy = this.context.getBean(ForEachTenant.class);
			List.of("a", "b", "c").forEach((name) -> registrar.addCronTask(() -> {
				this.tenant.set(name);
				proxy.sync();
			}, "0 0/10 * * * *"));
		}

		@DistributedLock("sync")
		void sync() {
			this.work.perform(this.tenant.get());
		}

	}

	static class TwoStepsInCode extends JobBean implements SchedulingConfigurer {

		@Autowired
		private ApplicationContext context;

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			TwoStepsInCode proxy = this.context.getBean(TwoStepsInCode.class);
			registrar.addCronTask(() -> {
				proxy.load();
				proxy.publish();
			}, "0 0/10 * * * *");
		}

		@DistributedLock("load")
		void load() {
			this.work.perform("load");
		}

		@DistributedLock("publish")
		void publish() {
			this.work.perform("publish");
		}

	}

	static class EarlyStart implements SchedulingConfigurer {

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			registrar.afterPropertiesSet();
		}

	}

	static class InCode extends JobBean implements SchedulingConfigurer {

		@Autowired
		private ApplicationContext context;

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			registrar.addCronTask(this.context.getBean(InCode.class)::report, "0 0/10 * * * *");
		}

		@DistributedLock("report")
		void report() {
			this.work.perform("report");
		}

	}

}
