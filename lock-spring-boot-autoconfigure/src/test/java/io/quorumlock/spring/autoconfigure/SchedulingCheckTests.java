package io.quorumlock.spring.autoconfigure;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the warning of scheduled methods that Spring never calls. */
class SchedulingCheckTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, JdbcLockAutoConfiguration.class))
		.withPropertyValues("spring.application.name=shop", "lock.jdbc.url=jdbc:h2:mem:unscheduled")
		.withPropertyValues(TestTimeouts.properties())
		.withBean(Chores.class);

	@Test
	void methodsAreNamedUntilSchedulingIsEnabledInTheirOwnContext() {
		try (Warnings warnings = new Warnings(SchedulingCheck.class)) {
			this.runner.withUserConfiguration(Scheduling.class).run((parent) -> {
				assertThat(warnings.messages()).isEmpty();
				this.runner.withParent(parent).run((child) -> assertThat(child).hasNotFailed());
			});
			this.runner.run((context) -> assertThat(context).hasNotFailed());
			assertThat(warnings.messages()).hasSize(2)
				.allSatisfy((message) -> assertThat(message)
					.contains("Chores.report()", "Chores.poll()", "@EnableScheduling")
					.doesNotContain("disabled()", "pay()"));
		}
	}

	@Test
	void springBootTestMayLeaveSchedulingOut() {
		TestContext test = new TestContextManager(WithoutScheduling.class).getTestContext();
		StartupChecks check = test.getApplicationContext().getBean(StartupChecks.class);
		// The start resets the logging system, so the check is repeated afterwards
		try (Warnings warnings = new Warnings(SchedulingCheck.class)) {
			check.afterSingletonsInstantiated();
			assertThat(warnings.messages()).isEmpty();
		}
		finally {
			test.markApplicationContextDirty(null);
		}
	}

	@SpringBootTest(classes = { Chores.class, Locks.class }, webEnvironment = WebEnvironment.NONE,
			properties = "lock.jdbc.url=jdbc:h2:mem:unscheduled-test")
	static class WithoutScheduling {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ LockAutoConfiguration.class, JdbcLockAutoConfiguration.class })
	static class Locks {

	}

	@EnableScheduling
	static class Scheduling {

	}

	static class Chores {

		@Scheduled(cron = "@yearly")
		@DistributedLock("report")
		public void report() {
		}

		@Scheduled(cron = "@yearly")
		@LeaderOnly
		public void poll() {
		}

		@Scheduled(cron = "${unset:-}")
		@DistributedLock("disabled")
		public void disabled() {
		}

		@DistributedLock("pay")
		public void pay() {
		}

	}

}
