package io.quorumlock.spring.autoconfigure;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.example.template.UsesJobs;
import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledJob;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.support.CronTrigger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests what {@code Jobs.schedule} says about the configuration and its arguments. */
class DynamicJobSettingsTests {

	private static final Trigger SELDOM = new CronTrigger("0 0 1 29 2 *");

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, LocksDisabledAutoConfiguration.class))
		.withBean(UsesJobs.class)
		.withBean(FakeLockManager.class);

	private final Warnings warnings = new Warnings("io.quorumlock");

	@AfterEach
	void stop() {
		this.warnings.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void missingSchedulingIsReportedOnce(boolean locks) {
		ApplicationContextRunner configured = this.runner.withPropertyValues("lock.enabled=" + locks);
		for (ApplicationContextRunner each : List.of(configured, configured.withUserConfiguration(Scheduling.class))) {
			each.run((context) -> List.of(1, 2)
				.forEach((key) -> context.getBean(Jobs.class).schedule("billing", key, SELDOM, Thread::yield)));
			assertThat(this.warnings.messages()).filteredOn((line) -> line.contains("@EnableScheduling")).hasSize(1);
		}
	}

	@Test
	void jobCanBeRunByHandWithoutScheduling() {
		this.runner.run((context) -> {
			Jobs jobs = context.getBean(Jobs.class);
			List<Instant> runs = new CopyOnWriteArrayList<>();
			ScheduledJob job = jobs.schedule("billing", 7L, SELDOM, () -> runs.add(ScheduledRun.current().dueAt()));
			ScheduledRun run = jobs.runAndWait(job.name(), TestTimeouts.LIMIT);
			assertThat(runs).containsExactly(run.dueAt());
		});
	}

	@Test
	void timesForAJobAreNotTakenForATypo() {
		this.runner.withPropertyValues("lock.locks.billing.lease-time=1m")
			.run((context) -> assertThat(this.warnings.messages()).isEmpty());
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void badArgumentsAreRefusedWithAndWithoutLocks(boolean locks) {
		this.runner.withPropertyValues("lock.enabled=" + locks).run((context) -> {
			Jobs jobs = context.getBean(Jobs.class);
			for (Object key : Arrays.asList(null, new Object(), " ", "k".repeat(1001))) {
				assertThatIllegalArgumentException()
					.isThrownBy(() -> jobs.schedule("billing", key, SELDOM, Thread::yield))
					.withMessageStartingWith("The key of");
			}
			assertThatIllegalArgumentException().isThrownBy(() -> jobs.schedule("billing@7", SELDOM, Thread::yield))
				.withMessageContaining("put values from data into the key");
			assertThatIllegalArgumentException().isThrownBy(() -> jobs.schedule("billing", SELDOM, null))
				.withMessageContaining("'task'");
		});
	}

	@EnableScheduling
	static class Scheduling {

	}

}
