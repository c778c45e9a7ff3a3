package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the tasks of a {@link SchedulingConfigurer} lose no call without a word. */
@Tag("gate")
class TasksFromCodeTests extends AbstractScenarioTests {

	@ParameterizedTest(name = "{0} instances with {1} threads, own trigger: {2}")
	@CsvSource({ "1, 1, false", "1, 3, false", "3, 1, false", "3, 3, false", "1, 1, true", "3, 3, true" })
	void runOfOneTaskDoesNotStandInForAnother(int instances, int threads, boolean ownTrigger) {
		this.deployment.takes("a", minutes(2));
		this.deployment.start(instances, ThreeTasks.class, "pool-size=" + threads, "own-trigger=" + ownTrigger);
		this.deployment.runTo("08:29");
		assertThat(this.deployment.dueTimes("a")).containsExactly(at("08:05"), at("08:15"), at("08:25"));
		assertThat(this.deployment.dueTimes("b")).containsExactly(at("08:06"), at("08:16"), at("08:26"));
		assertThat(this.deployment.dueTimes("c")).containsExactly(at("08:07"), at("08:17"), at("08:27"));
		assertThat(warnings()).isEmpty();
	}

	@Test
	void runStillCoversTheTimesOfItsOwnTask() {
		this.deployment.takes("a", minutes(12));
		this.deployment.start(2, ThreeTasks.class, "pool-size=3");
		this.deployment.runTo("08:24");
		assertThat(this.deployment.dueTimes("a")).containsExactly(at("08:05"));
		assertThat(this.deployment.dueTimes("b")).contains(at("08:06"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "08:15:01", "08:16:01" })
	@SuppressWarnings("FutureReturnValueIgnored")
	void noThreadWaitsWhileAnotherInstanceRunsATask(String time) {
		this.deployment.takes("a", seconds(100));
		List<Instance> instances = this.deployment.start(2, ThreeTasks.class);
		this.deployment.runTo("08:14");
		Instance idle = other(instances, this.deployment.runUntilNext("a").instance());
		idle.run(() -> idle.bean(TaskScheduler.class).schedule(() -> idle.bean(Work.class).perform("other"), at(time)));
		assertThat(this.deployment.runUntilNext("other").startedAt()).isBefore(at(time).plusSeconds(1));
	}

	@Test
	void taskWaitsForARunThatHasOvertakenIt() {
		// The idle instance leaves b to the runner of a, and begins c before a has
		// returned
		this.deployment.takes("a", seconds(119));
		this.deployment.takes("after a", seconds(5));
		this.deployment.takes("c", seconds(30));
		this.deployment.start(2, ThreeTasks.class, "after=true");
		this.deployment.runTo("08:09");
		assertThat(this.deployment.executions()).extracting(Execution::what).containsExactly("a", "after a", "c", "b");
		assertThat(warnings()).isEmpty();
	}

	@Test
	void taskThatWasLeftToADeadInstanceIsReported() {
		this.deployment.takes("a", minutes(3));
		this.deployment.start(2, ThreeTasks.class);
		Instance runner = this.deployment.runUntilNext("a").instance();
		this.deployment.runTo("08:07:30");
		assertThat(warnings()).isEmpty();
		runner.kill();
		this.deployment.runTo("08:09");
		assertThat(warnings()).singleElement(InstanceOfAssertFactories.STRING).contains("has no run for that call");
	}

	@Test
	void waitingTaskEndsAtAShutdown() {
		this.deployment.takes("a", minutes(9));
		Instance instance = this.deployment.start(ThreeTasks.class, "pool-size=3");
		this.deployment.runTo("08:06:30");
		instance.stop();
		assertThat(this.deployment.executions()).extracting(Execution::what).containsExactly("a");
		assertThat(instance.errors()).allMatch(Work.Failure.class::isInstance);
	}

	@Test
	void laterRunDoesNotHideALostTick() {
		Instance instance = this.deployment.start(Frequent.class);
		this.deployment.runTo("08:00:08");
		Lease lease = instance.call(() -> instance.bean(LockManager.class).acquire(LeaseRequest.of("report")));
		this.deployment.runTo("08:00:11");
		instance.run(lease::close);
		this.deployment.runTo("08:00:30");
		assertThat(this.deployment.dueTimes("report")).contains(at("08:00:15")).doesNotContain(at("08:00:10"));
		assertThat(warnings()).filteredOn((line) -> line.contains("has no run for that call")).hasSize(1);
	}

	@Test
	void frequentTaskThatInstancesShareIsNotReported() {
		this.deployment.setLargestSkew(Duration.ofMillis(300));
		this.deployment.takes((run) -> Duration.ofMillis(this.deployment.random().nextLong(1, 8000)));
		this.deployment.start(3, Frequent.class);
		this.deployment.runTo("08:03");
		assertThat(this.deployment.executions()).hasSizeGreaterThan(15);
		assertThat(warnings()).isEmpty();
	}

	@Test
	void callThatOtherCodeHasKeptFromRunningIsReportedOnce() {
		Instance instance = this.deployment.start(SpringSchedulerTests.InCode.class);
		instance.call(() -> instance.bean(LockManager.class).acquireAsync(LeaseRequest.of("report")));
		this.deployment.runTo("08:25");
		assertThat(this.deployment.executions()).isEmpty();
		assertThat(warnings()).filteredOn((line) -> line.contains("has no run for that call"))
			.singleElement(InstanceOfAssertFactories.STRING)
			.contains("InCode.report", "Jobs.schedule()");
	}

	@Test
	void callsThatAnotherInstanceRunsOrAPauseSkipsAreNotReported() {
		this.deployment.takes("report", minutes(2));
		List<Instance> instances = this.deployment.start(3, SpringSchedulerTests.InCode.class);
		this.deployment.runTo("08:15");
		this.deployment.takes("report", Duration.ZERO);
		this.deployment.runTo("08:29:59.9");
		instances.get(0).pause("report");
		this.deployment.runTo("08:30:10");
		instances.get(0).resume("report");
		this.deployment.runTo("08:45");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"), at("08:20"), at("08:40"));
		assertThat(warnings()).isEmpty();
	}

	private List<String> warnings() {
		return this.deployment.instances()
			.stream()
			.flatMap((instance) -> instance.log().stream())
			.filter((line) -> line.startsWith("WARN"))
			.toList();
	}

	static class Frequent extends SpringSchedulerTests.InCode {

		@Autowired
		private ApplicationContext beans;

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			registrar.addCronTask(this.beans.getBean(Frequent.class)::report, "0/5 * * * * *");
		}

	}

	/** Three tasks set their tenant, a minute apart, and call the same method. */
	static class ThreeTasks extends JobBean implements SchedulingConfigurer {

		private final ThreadLocal<String> tenant = new ThreadLocal<>();

		private final Set<String> billed = new HashSet<>();

		@Autowired
		private ApplicationContext context;

		@Value("${own-trigger:false}")
		private boolean ownTrigger;

		@Value("${after:false}")
		private boolean worksAfterTheCall;

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			registrar.addTriggerTask(() -> billAs("a"), trigger(5));
			registrar.addTriggerTask(() -> billAs("b"), trigger(6));
			registrar.addTriggerTask(() -> billAs("c"), trigger(7));
		}

		private Trigger trigger(int minute) {
			Trigger cron = DynamicJobTests.cron("0 " + minute + "/10 * * * *");
			return this.ownTrigger ? cron::nextExecution : cron;
		}

		private void billAs(String name) {
			this.tenant.set(name);
			this.context.getBean(ThreeTasks.class).bill();
			if (this.worksAfterTheCall && this.billed.remove("a")) {
				this.work.perform("after a");
			}
		}

		@DistributedLock("billing")
		void bill() {
			this.billed.add(this.tenant.get());
			this.work.perform(this.tenant.get());
		}

	}

}
