package io.quorumlock.shedlock;

import java.util.concurrent.TimeUnit;

import io.quorumlock.LockManager;
import io.quorumlock.shedlock.autoconfigure.ShedLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.JobStatus;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock.InterceptMode;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests which methods run once for all instances.
 */
class ShedLockJobRegistrarTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ShedLockAutoConfiguration.class, LockAutoConfiguration.class))
		.withBean(LockManager.class, () -> mock())
		.withPropertyValues("job=report");

	@Test
	void scheduledMethodsWithALockOfTheirOwn() {
		assertJobs(this.runner.withUserConfiguration(LockedMethods.class).withBean(Jobs.class), "report");
	}

	@Test
	void noneOfSeveralBeansWithTheSameMethod() {
		assertJobs(this.runner.withUserConfiguration(LockedMethods.class)
			.withBean("one", Jobs.class)
			.withBean("two", Jobs.class));
	}

	@Test
	void noneIfOnlyTheSchedulerTakesTheLock() {
		assertJobs(this.runner.withUserConfiguration(LockedScheduler.class).withBean(Jobs.class));
	}

	@Test
	void noneOnTheLockProviderOfTheApplication() {
		assertJobs(this.runner.withUserConfiguration(LockedMethods.class)
			.withBean(LockProvider.class, () -> mock())
			.withBean(Jobs.class));
	}

	private static void assertJobs(ApplicationContextRunner runner, String... methods) {
		runner.run((context) -> assertThat(context.getBean(JobCoordinator.class).status()).extracting(JobStatus::name)
			.extracting((name) -> name.substring(name.lastIndexOf('.') + 1))
			.containsExactly(methods));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@EnableSchedulerLock(defaultLockAtMostFor = "10m")
	static class LockedMethods {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@EnableSchedulerLock(defaultLockAtMostFor = "10m", interceptMode = InterceptMode.PROXY_SCHEDULER)
	@SuppressWarnings("removal")
	static class LockedScheduler {

	}

	static class Jobs {

		@Scheduled(initialDelay = 1, fixedRate = 1, timeUnit = TimeUnit.HOURS)
		@SchedulerLock(name = "${job}")
		public void report() {
		}

		@Scheduled(initialDelay = 1, fixedRate = 1, timeUnit = TimeUnit.HOURS)
		@SchedulerLock(name = "shared")
		public void one() {
		}

		@SchedulerLock(name = "shared")
		public void other() {
		}

		@Scheduled(initialDelay = 1, fixedRate = 1, timeUnit = TimeUnit.HOURS)
		public void everywhere() {
		}

		@SchedulerLock(name = "#{#id}")
		public void byArgument(String id) {
		}

		@Scheduled(initialDelay = 1, fixedRate = 1, timeUnit = TimeUnit.HOURS)
		@SchedulerLock(name = "invalid", lockAtMostFor = "often")
		public void invalid() {
		}

	}

}
