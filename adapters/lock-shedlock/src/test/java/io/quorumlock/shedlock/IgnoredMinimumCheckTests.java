package io.quorumlock.shedlock;

import io.quorumlock.LockManager;
import io.quorumlock.shedlock.autoconfigure.ShedLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.testing.RecordedLog;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link IgnoredMinimumCheck}.
 */
class IgnoredMinimumCheckTests {

	private final RecordedLog log = new RecordedLog("io.quorumlock.shedlock");

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ShedLockAutoConfiguration.class, LockAutoConfiguration.class))
		.withBean(LockManager.class, () -> mock())
		.withUserConfiguration(Enabled.class)
		.withBean(Jobs.class)
		.withPropertyValues("least=10m");

	@AfterEach
	void closeLog() {
		this.log.close();
	}

	@Test
	void eachJobWithALongerMinimumGetsOneWarning() {
		this.runner.run((context) -> assertThat(context).hasNotFailed());
		assertThat(this.log.warnings()).allMatch((line) -> line.contains("runs more often than with ShedLock"))
			.map((line) -> line.replaceAll(".*Jobs\\.(\\w+) .*, (PT\\w+), .*, (PT\\w+), .*", "$1 $2 $3"))
			.containsExactlyInAnyOrder("rate PT10M PT1M", "delayWithTheDefault PT5M PT1M", "unevenCron PT2H PT1H");
	}

	@Test
	void warningComesBeforeTheFormerProviderIsRemoved() {
		this.runner.withPropertyValues("lock.shedlock.also=true")
			.withBean(LockProvider.class, () -> mock())
			.run((context) -> assertThat(this.log.warnings()).hasSize(3)
				.allMatch((line) -> line.contains("will, once 'lock.shedlock.also' is removed, run")));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableSchedulerLock(defaultLockAtMostFor = "30h", defaultLockAtLeastFor = "5m")
	static class Enabled {

	}

	static class Jobs {

		@Scheduled(fixedRateString = "1m")
		@SchedulerLock(name = "rate", lockAtLeastFor = "${least}")
		public void rate() {
		}

		@Scheduled(fixedDelayString = "1m")
		@SchedulerLock(name = "delay")
		public void delayWithTheDefault() {
		}

		@Scheduled(cron = "0 0 9,17,18 * * *")
		@SchedulerLock(name = "uneven", lockAtLeastFor = "2h")
		public void unevenCron() {
		}

		@Scheduled(cron = "0 0 12 * * *", zone = "Europe/Berlin")
		@SchedulerLock(name = "daily", lockAtLeastFor = "24h")
		public void asLongAsThePeriod() {
		}

		@Scheduled(cron = "-")
		@SchedulerLock(name = "disabled")
		public void disabled() {
		}

		@Scheduled(fixedRateString = "1m")
		@SchedulerLock(name = "shared")
		public void keepsItsMinimum() {
		}

		@SchedulerLock(name = "shared")
		public void sharesTheLock() {
		}

	}

}
