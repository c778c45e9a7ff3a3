package io.quorumlock.verification.jobs.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledJob;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.PeriodicTrigger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Tests {@code Jobs.schedule}, and the tasks that should use it, on real schedulers. */
@Tag("gate")
class DynamicJobOnSchedulerTests {

	private static final Trigger SELDOM = new CronTrigger("0 0 1 29 2 *");

	private static final String UNSEEN = "A task on a TaskScheduler calls";

	private final Deployment deployment = new Deployment();

	private final Probe probe = new Probe();

	private final Warnings warnings = new Warnings("io.quorumlock.spring");

	@AfterEach
	void stop() {
		this.warnings.close();
		this.deployment.close();
	}

	@ParameterizedTest
	@EnumSource(names = { "BOOT", "LATER_CONFIGURER", "SECURITY_SCHEDULER", "NO_SCHEDULER_BEAN", "THREAD_PER_RUN" })
	void taskGetsTheSameFromItsSchedulerWithAndWithoutLocks(Setup setup) {
		for (String locks : List.of("lock.enabled=true", Deployment.WITHOUT_LOCK)) {
			Probe calls = new Probe();
			Instance instance = this.deployment.start(setup, (context) -> context.register(Calls.class), calls, locks);
			PeriodicTrigger rate = new PeriodicTrigger(Duration.ofMillis(20));
			rate.setFixedRate(true);
			instance.jobs().schedule("billing", 7, rate, () -> {
				calls.work("billing");
				throw new IllegalStateException("No contract");
			});
			assertThat(calls.await("billing", 2).get(0)).usingRecursiveComparison()
				.ignoringFields("observed")
				.isEqualTo(setup.surroundings());
			if (setup.handlesErrors()) {
				calls.awaitHandledError("No contract");
			}
			instance.close();
		}
	}

	@Test
	void taskRunsInSpiteOfItsLockInObserveMode() throws InterruptedException {
		Instance instance = this.deployment.start(Calls.class, this.probe, "lock.mode=observe");
		try (Lease held = instance.context().getBean(LockManager.class).acquire(LeaseRequest.of("billing", "7"))) {
			instance.jobs()
				.schedule("billing", 7, new PeriodicTrigger(Duration.ofMillis(20)), () -> this.probe.work("billing"));
			this.probe.await("billing", 2);
			assertThat(held.isHeld()).isTrue();
		}
	}

	@Test
	void metersShowTheWorstJobOfANameAndNoKey() {
		MeterRegistry meters = new SimpleMeterRegistry();
		Instance instance = this.deployment.start(Setup.BOOT,
				(context) -> context.registerBean(MeterRegistry.class, () -> meters), this.probe);
		ScheduledJob good = instance.jobs().schedule("billing", "tenant-1", SELDOM, Thread::yield);
		ScheduledJob bad = instance.jobs().schedule("billing", "tenant-2", SELDOM, () -> {
			throw new IllegalStateException("No contract");
		});
		assertThatIllegalStateException().isThrownBy(() -> instance.jobs().runAndWait(bad.name(), TestTimeouts.LIMIT))
			.withMessage("No contract");
		instance.jobs().runAndWait(good.name(), TestTimeouts.LIMIT);
		Gauge failures = meters.get("lock.job.failures").tag("job", "billing").gauge();
		assertThat(failures.value()).isOne();
		assertThat(meters.get("lock.job.success.age").tag("job", "billing").timeGauge().value()).isNotNaN();
		assertThat(meters.get("lock.job.runs").tag("job", "billing").timers().stream().mapToLong(Timer::count).sum())
			.isEqualTo(2);
		assertThat(meters.getMeters()).noneMatch((meter) -> meter.getId().toString().contains("tenant"));
		bad.cancel();
		assertThat(failures.value()).isZero();
		good.cancel();
		assertThat(failures.value()).isNaN();
	}

	@ParameterizedTest
	@EnumSource(names = { "BOOT", "THREAD_PER_RUN" })
	@SuppressWarnings("FutureReturnValueIgnored")
	void repeatingTaskThatOnlySkipsOverlapsIsReportedOnce(Setup setup) {
		Instance instance = this.deployment.start(setup, (context) -> context.register(Calls.class), this.probe);
		Calls calls = instance.context().getBean(Calls.class);
		TaskScheduler scheduler = instance.context().getBean(TaskScheduler.class);
		Trigger often = new PeriodicTrigger(Duration.ofMillis(10));
		calls.skips();
		scheduler.schedule(calls::holds, often);
		scheduler.schedule(calls::mayRepeat, often);
		scheduler.schedule(calls::waits, often);
		instance.jobs().schedule("remedy", often, calls::skips);
		List.of("holds", "mayRepeat", "waits", "skips").forEach((method) -> this.probe.await(method, 2));
		assertThat(this.warnings.messages()).noneMatch((line) -> line.contains(UNSEEN));
		scheduler.schedule(calls::onTrigger, often);
		scheduler.scheduleAtFixedRate(calls::atRate, Duration.ofMillis(10));
		List.of("onTrigger", "atRate").forEach((method) -> this.probe.await(method, 3));
		assertThat(this.warnings.messages()).filteredOn((line) -> line.contains(UNSEEN))
			.hasSize(2)
			.allMatch((line) -> line.matches(".*(onTrigger|atRate).*Jobs.schedule.*"));
	}

	@Test
	void skippingLockThatTheJobsOfAllKeysShareIsReported() {
		Instance instance = this.deployment.start(Calls.class, this.probe);
		Calls calls = instance.context().getBean(Calls.class);
		Jobs jobs = instance.jobs();
		for (ScheduledJob job : List.of(jobs.schedule("report", SELDOM, calls::skips),
				jobs.schedule("billing", "a", SELDOM, calls::waits),
				jobs.schedule("billing", "b", SELDOM, calls::mayRepeat),
				jobs.schedule("billing", "c", SELDOM, calls::atRate))) {
			jobs.runAndWait(job.name(), TestTimeouts.LIMIT);
		}
		assertThat(this.warnings.messages()).filteredOn((line) -> line.startsWith("A job with a key calls"))
			.singleElement()
			.asString()
			.contains("atRate", "remove the annotation");
	}

	@ParameterizedTest
	@EnumSource(names = { "BOOT", "THREAD_PER_RUN" })
	@SuppressWarnings("FutureReturnValueIgnored")
	void taskThatRunsOnceIsNotReported(Setup setup) {
		Instance instance = this.deployment.start(setup, (context) -> context.register(Calls.class), this.probe);
		instance.context()
			.getBean(TaskScheduler.class)
			.schedule(instance.context().getBean(Calls.class)::skips, Instant.EPOCH);
		this.probe.await("skips", 1);
		assertThat(this.warnings.messages()).noneMatch((line) -> line.contains(UNSEEN));
	}

	static class Calls {

		@Autowired
		Probe probe;

		@DistributedLock(name = "skips", onContention = OnContention.SKIP)
		void skips() {
			this.probe.work("skips");
		}

		@DistributedLock(name = "onTrigger", onContention = OnContention.SKIP)
		void onTrigger() {
			this.probe.work("onTrigger");
		}

		@DistributedLock(name = "atRate", onContention = OnContention.SKIP)
		void atRate() {
			this.probe.work("atRate");
		}

		@DistributedLock(name = "holds", onContention = OnContention.SKIP, minHold = "5ms")
		void holds() {
			this.probe.work("holds");
		}

		@DistributedLock(name = "mayRepeat", onContention = OnContention.SKIP, minHold = "0s")
		void mayRepeat() {
			this.probe.work("mayRepeat");
		}

		@DistributedLock("waits")
		void waits() {
			this.probe.work("waits");
		}

	}

}
