package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;

import io.quorumlock.LockName;
import io.quorumlock.LockPolicyException;
import io.quorumlock.job.ScheduledJob;
import io.quorumlock.spring.method.InvalidAnnotationException;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.spring.schedule.stored.JobStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.PeriodicTrigger;

import static io.quorumlock.verification.jobs.simulation.Deployment.START;
import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests the jobs of {@code Jobs.schedule} on several instances. */
class DynamicJobTests extends AbstractScenarioTests {

	private static final Trigger EVERY_TEN_MINUTES = cron("0 0/10 * * * *");

	@Test
	void eachKeyRunsOnceForEachTimeOnTheScheduler() {
		for (Instance instance : this.deployment.start(3, Plain.class)) {
			schedule(instance, "a", EVERY_TEN_MINUTES);
			schedule(instance, "b", cron("0 5/10 * * * *"));
		}
		this.deployment.runTo("08:21");
		assertThat(this.deployment.dueTimes("a")).containsExactly(at("08:10"), at("08:20"));
		assertThat(this.deployment.dueTimes("b")).containsExactly(at("08:05"), at("08:15"));
		assertThat(this.deployment.executions()).allSatisfy((run) -> {
			assertThat(run.thread()).isEqualTo(SimulatedApplication.SCHEDULER);
			assertThat(run.isDecorated()).isTrue();
			assertThat(run.lease().lock()).isEqualTo(LockName.of("billing", run.what()));
		});
		assertThat(this.deployment.instances()).flatMap(Instance::log).noneMatch((line) -> line.startsWith("WARN"));
	}

	@ParameterizedTest
	@CsvSource({ "true, 08:20", "false, 08:24" })
	void rateOrDelayAppliesToAllInstancesTogether(boolean isRate, String third) {
		this.deployment.takes("a", minutes(2));
		for (int i = 0; i < 3; i++) {
			schedule(this.deployment.start(Plain.class), "a", periodic(minutes(10), isRate, Duration.ZERO));
			this.deployment.runFor(minutes(3));
		}
		this.deployment.runTo("08:29");
		assertThat(this.deployment.executions()).hasSize(3);
		assertThat(this.deployment.executions().get(2).startedAt()).isBetween(at(third), at(third).plusSeconds(5));
	}

	@Test
	void jobThatABeanSchedulesAtItsCreationIsCaughtUpAfterARestart() {
		Instance first = this.deployment.start(SchedulesEarly.class);
		this.deployment.runTo("08:11");
		first.stop();
		this.deployment.runTo("08:35");
		Instance second = this.deployment.start(SchedulesEarly.class);
		this.deployment.runTo("08:36");
		assertThat(this.deployment.dueTimes("a")).containsExactly(at("08:10"), at("08:30"));
		assertThat(this.deployment.executions().get(1).since()).isEqualTo(at("08:20"));
		assertThat(second.log()).anyMatch((line) -> line.contains("Job billing@a was due"))
			.noneMatch((line) -> line.contains("onMissed"));
	}

	@Test
	void runOfADeadInstanceIsTakenOver() {
		this.deployment.takes("a", minutes(1));
		List<Instance> instances = this.deployment.start(2, SchedulesEarly.class);
		Instance killed = this.deployment.runUntilNext("a").instance();
		this.deployment.runFor(seconds(5));
		killed.kill();
		this.deployment.runTo("08:13");
		assertThat(this.deployment.dueTimes("a")).containsExactly(at("08:10"), at("08:10"));
		assertThat(other(instances, killed).outcomes("billing@a")).containsExactly(Outcome.CUT_SHORT,
				Outcome.SUCCEEDED);
	}

	@Test
	void failureReachesTheErrorHandlerAndTheHistory() {
		this.deployment.fails("a");
		Instance instance = this.deployment.start(SchedulesEarly.class);
		this.deployment.runTo("08:21");
		assertThat(instance.errors()).hasSize(2).allMatch(Work.Failure.class::isInstance);
		assertThat(instance.outcomes("billing@a")).containsExactly(Outcome.FAILED, Outcome.FAILED);
		assertThat(instance.log()).anyMatch((line) -> line.startsWith("INFO Job billing@a has failed"));
	}

	@Test
	void pauseAndRunApplyToOneKey() {
		List<Instance> instances = this.deployment.start(2, SchedulesEarly.class);
		instances.forEach((instance) -> schedule(instance, "b / c", EVERY_TEN_MINUTES));
		instances.get(0).pause("billing@b / c");
		this.deployment.runTo("08:11");
		assertThat(this.deployment.executions()).extracting(Execution::what).containsExactly("a");
		instances.get(1).resume(instances.get(1).status("billing@b / c").id());
		this.deployment.runTo("08:12");
		assertThat(this.deployment.dueTimes("b / c")).containsExactly(at("08:10"));
		instances.get(1).runNow("billing@a");
		this.deployment.runTo("08:13");
		assertThat(this.deployment.executions("a")).hasSize(2);
		assertThatIllegalArgumentException().isThrownBy(() -> instances.get(0).pause("billing"))
			.withMessageContaining("billing@a");
	}

	@Test
	void newScheduleReplacesTheFormerOneAndHasNoPast() {
		List<Instance> instances = this.deployment.start(2, SchedulesEarly.class);
		this.deployment.runTo("08:17");
		instances.forEach((instance) -> schedule(instance, "a", cron("0 5/10 * * * *")));
		this.deployment.runTo("08:31");
		assertThat(this.deployment.dueTimes("a")).containsExactly(at("08:10"), at("08:25"));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void runThatWaitsForAThreadOutlivesItsSchedule(int count) {
		this.deployment.takes((run) -> run.what().startsWith("long") ? minutes(2) : seconds(1));
		List<Instance> instances = this.deployment.start(count, SchedulesEarly.class);
		instances.forEach((instance) -> schedule(instance, "long " + instance, cron("0 9 8 * * *")));
		this.deployment.runTo("08:10:30");
		instances.forEach((instance) -> schedule(instance, "a", cron("0 10,25 * * * *")));
		this.deployment.runTo("08:26");
		assertThat(this.deployment.dueTimes("a")).containsExactly(at("08:10"), at("08:25"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock.enabled=true", "lock.enabled=false" })
	void periodThatATaskSetsForItselfCountsFromItsRun(String property) {
		Instance instance = this.deployment.start(Plain.class, property, "pool-size=3");
		instance.run(() -> scheduleAgainAndAgain(instance, 1));
		this.deployment.runTo("08:10");
		assertThat(this.deployment.executions())
			.extracting((run) -> Duration.between(START, run.startedAt()).toMinutes())
			.containsExactly(0L, 2L, 5L, 9L);
	}

	private static void scheduleAgainAndAgain(Instance instance, int delay) {
		instance.jobs().schedule("billing", periodic(minutes(delay), false, Duration.ZERO), () -> {
			scheduleAgainAndAgain(instance, delay + 1);
			instance.bean(Work.class).perform("a");
		});
	}

	@Test
	void newZoneIsANewSchedule() {
		Instance instance = this.deployment.start(Plain.class);
		schedule(instance, "a", cron("0 30 9 * * *"));
		schedule(instance, "a", new CronTrigger("0 30 9 * * *", ZoneOffset.ofHours(1)));
		this.deployment.runTo("08:31");
		assertThat(this.deployment.dueTimes("a")).containsExactly(at("08:30"));
	}

	@Test
	void instancesThatDisagreeRunTheTimesOfBothSchedulesOnce() {
		schedule(this.deployment.start(Plain.class), "a", cron("0 0/10 * * * *"));
		schedule(this.deployment.start(Plain.class), "a", cron("0 0/15 * * * *"));
		this.deployment.runTo("08:31");
		assertThat(this.deployment.dueTimes("a")).containsExactly(at("08:10"), at("08:15"), at("08:20"), at("08:30"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock.enabled=true", "lock.enabled=false" })
	void equalTriggerReplacesOnlyTheTask(String property) {
		Instance instance = this.deployment.start(Plain.class, property);
		for (int minute = 0; minute < 9; minute++) {
			String task = "task " + minute;
			instance.run(() -> instance.jobs()
				.schedule("billing", 42, periodic(minutes(3), true, seconds(150)),
						() -> instance.bean(Work.class).perform(task)));
			this.deployment.runFor(minutes(1));
		}
		assertThat(this.deployment.executions()).extracting(Execution::what)
			.containsExactly("task 2", "task 5", "task 8");
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock.enabled=true", "lock.enabled=false" })
	void onlyTheLatestHandleCancels(String property) {
		Instance instance = this.deployment.start(Plain.class, property);
		ScheduledJob former = schedule(instance, "a", EVERY_TEN_MINUTES);
		ScheduledJob latest = schedule(instance, "a", EVERY_TEN_MINUTES);
		assertThat(instance.call(former::cancel)).isFalse();
		this.deployment.runTo("08:11");
		assertThat(instance.call(latest::cancel)).isTrue();
		this.deployment.runTo("08:21");
		assertThat(this.deployment.executions()).hasSize(1);
		schedule(instance, "a", cron("0 30 * * * *"));
		assertThat(instance.call(latest::cancel)).isFalse();
		this.deployment.runTo("08:31");
		assertThat(this.deployment.executions()).hasSize(2);
	}

	@Test
	void runThatOutlastsItsCancellationIsSavedAndNothingRemains() {
		this.deployment.takes("a", minutes(1));
		Instance instance = this.deployment.start(Plain.class);
		ScheduledJob job = schedule(instance, "a", EVERY_TEN_MINUTES);
		this.deployment.runUntilNext("a");
		instance.run(job::cancel);
		this.deployment.runTo("08:12");
		int roundTrips = this.deployment.store().roundTripsOf(instance);
		this.deployment.runTo("08:15");
		assertThat(this.deployment.store().roundTripsOf(instance)).isEqualTo(roundTrips);
		assertThat(instance.bean(JobCoordinator.class).status()).isEmpty();
		schedule(instance, "a", EVERY_TEN_MINUTES);
		this.deployment.runTo("08:19");
		assertThat(instance.outcomes("billing@a")).containsExactly(Outcome.SUCCEEDED);
	}

	@Test
	void jobThatIsCancelledAndScheduledDuringItsRunIsNotRepeated() {
		this.deployment.takes("a", minutes(1));
		Instance instance = this.deployment.start(Plain.class, "pool-size=3");
		ScheduledJob job = schedule(instance, "a", EVERY_TEN_MINUTES);
		this.deployment.runUntilNext("a");
		instance.run(job::cancel);
		schedule(instance, "a", EVERY_TEN_MINUTES);
		this.deployment.runTo("08:22");
		assertThat(this.deployment.dueTimes("a")).containsExactly(at("08:10"), at("08:20"));
	}

	@Test
	void jobRunsOnEachInstanceIfLocksAreOff() {
		this.deployment.start(2, SchedulesEarly.class, "lock.enabled=false");
		this.deployment.runTo("08:11");
		assertThat(this.deployment.executions("a")).hasSize(2);
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock.enabled=true", "lock.enabled=false" })
	void gracefulShutdownDoesNotWaitForTheNextTime(String property) {
		Instance instance = this.deployment.start(SchedulesEarly.class, property, "await-termination-seconds=3600");
		instance.stop();
		assertThat(instance.endedAt()).isBefore(at("08:01"));
	}

	@Test
	void lockedMethodsAndItemsInsideTheTaskAreOrdinaryCalls() {
		for (Instance instance : this.deployment.start(2, Reports.class, "cron=-")) {
			instance.run(() -> instance.jobs().schedule("report", EVERY_TEN_MINUTES, () -> {
				instance.bean(Reports.class).report();
				instance.jobs().forEach("sync", List.of("a", "b"), instance.bean(Work.class)::perform);
			}));
		}
		this.deployment.runTo("08:11");
		assertThat(this.deployment.executions()).extracting(Execution::what).containsExactly("report", "a", "b");
		assertThat(this.deployment.instances()).flatMap(Instance::errors).isEmpty();
	}

	@Test
	void propertiesAndPolicyOfTheLockApply() {
		this.deployment.takes("a", minutes(2));
		Instance instance = this.deployment.start(SchedulesEarly.class, "lock.locks.billing.max-hold=1m",
				"lock.policy.names=billing");
		Execution run = this.deployment.runUntilNext("a");
		this.deployment.runFor(seconds(90));
		assertThat(run.hasLostLease()).isTrue();
		assertThatExceptionOfType(LockPolicyException.class)
			.isThrownBy(() -> instance.jobs().schedule("other", EVERY_TEN_MINUTES, Thread::yield));
	}

	@Test
	void nameOfAScheduledMethodIsRefused() {
		Instance instance = this.deployment.start(JobKind.Sync.class, "cron=0 0 3 * * *");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> instance.jobs().schedule("sync", "a", EVERY_TEN_MINUTES, Thread::yield))
			.withMessageContaining("Pass another name");
		assertThat(instance.bean(JobCoordinator.class).status()).hasSize(1);
	}

	@Test
	void idOfAScheduledMethodIsRefusedInEitherOrder() {
		Instance late = this.deployment.start(Reports.class);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> late.jobs().schedule("report", EVERY_TEN_MINUTES, Thread::yield))
			.withMessageContaining("Pass another name");
		assertThatExceptionOfType(InvalidAnnotationException.class)
			.isThrownBy(() -> this.deployment.start(SchedulesItsId.class))
			.withMessageContaining("Pass another name");
	}

	@ParameterizedTest
	@CsvSource({ "70, true", "91, false" })
	void stateStaysWhileTheJobIsScheduledAndIsRemovedLater(int daysWithoutJob, boolean isKept) {
		Trigger yearly = cron("0 10 8 " + START.atZone(ZoneOffset.UTC).getDayOfMonth() + " "
				+ START.atZone(ZoneOffset.UTC).getMonthValue() + " *");
		Instance instance = this.deployment.start(Plain.class);
		schedule(instance, "a", yearly);
		this.deployment.runTo("08:11");
		instance.pause("billing@a");
		Duration passed = Duration.ZERO;
		for (int days : new int[] { 60, 60, daysWithoutJob }) {
			instance.stop();
			passed = passed.plusDays(days);
			this.deployment.store().stepClocks(Duration.ofDays(days));
			instance = this.deployment.create(List.of(Plain.class));
			instance.process().setClockAhead(passed);
			schedule(instance.call(instance::boot), "a", yearly);
			this.deployment.runFor(minutes(2));
		}
		JobStatus status = instance.status("billing@a");
		assertThat(List.of(status.paused() != null, status.last() != null, !status.runs().isEmpty()))
			.containsOnly(isKept);
		assertThat(this.deployment.executions()).hasSize(1);
	}

	static ScheduledJob schedule(Instance instance, String key, Trigger trigger) {
		return instance.call(
				() -> instance.jobs().schedule("billing", key, trigger, () -> instance.bean(Work.class).perform(key)));
	}

	static Trigger cron(String expression) {
		return new CronTrigger(expression, ZoneOffset.UTC);
	}

	static Trigger periodic(Duration period, boolean isRate, Duration initialDelay) {
		PeriodicTrigger trigger = new PeriodicTrigger(period);
		trigger.setFixedRate(isRate);
		trigger.setInitialDelay(initialDelay);
		return trigger;
	}

	static class Plain extends JobBean {

	}

	static class SchedulesItsId extends Reports implements InitializingBean {

		@Override
		public void afterPropertiesSet() {
			this.jobs.schedule("report", EVERY_TEN_MINUTES, Thread::yield);
		}

	}

	static class SchedulesEarly extends JobBean implements InitializingBean {

		@Override
		public void afterPropertiesSet() {
			this.jobs.schedule("billing", "a", EVERY_TEN_MINUTES, () -> this.work.perform("a"));
		}

	}

}
