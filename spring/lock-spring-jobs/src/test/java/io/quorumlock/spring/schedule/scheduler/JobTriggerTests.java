package io.quorumlock.spring.schedule.scheduler;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.PeriodicTrigger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests for {@link JobTrigger}. */
class JobTriggerTests {

	@Test
	void triggersAreEqualIfTheirSchedulesAre() {
		assertThat(JobTrigger.of(new CronTrigger("@daily", ZoneOffset.UTC)))
			.isEqualTo(JobTrigger.of(new CronTrigger("@daily", ZoneOffset.UTC)))
			.isNotEqualTo(JobTrigger.of(new CronTrigger("@daily", ZoneOffset.ofHours(1))))
			.isNotEqualTo(JobTrigger.of(new CronTrigger("@hourly", ZoneOffset.UTC)));
	}

	@Test
	void laterChangeOfAPeriodicTriggerIsAnotherSchedule() {
		PeriodicTrigger trigger = new PeriodicTrigger(Duration.ofMinutes(1));
		JobTrigger delay = JobTrigger.of(trigger);
		trigger.setFixedRate(true);
		assertThat(delay.kind()).isEqualTo(TaskTiming.Kind.FIXED_DELAY);
		assertThat(JobTrigger.of(trigger).kind()).isEqualTo(TaskTiming.Kind.FIXED_RATE);
	}

	@Test
	void variantsOfSpringAreAccepted() {
		assertThat(JobTrigger.of(CronTrigger.forFixedExecution("@daily")).cron()).isNotNull();
	}

	@Test
	void triggersOfTheApplicationAreRefused() {
		Trigger withoutHolidays = new CronTrigger("@daily") {
		};
		for (Trigger trigger : List.of(withoutHolidays, (context) -> null)) {
			assertThatIllegalArgumentException().isThrownBy(() -> JobTrigger.of(trigger))
				.withMessageContaining("Pass Spring's CronTrigger or PeriodicTrigger");
		}
	}

	@ParameterizedTest
	@CsvSource({ "PT0S, PT0S, period", "PT0.0001S, PT0S, period", "P40000D, PT0S, period",
			"PT1S, -PT1S, initial delay" })
	void impossibleTimesAreRefused(Duration period, Duration initialDelay, String what) {
		PeriodicTrigger trigger = new PeriodicTrigger(period);
		trigger.setInitialDelay(initialDelay);
		assertThatIllegalArgumentException().isThrownBy(() -> JobTrigger.of(trigger))
			.withMessageStartingWith("The " + what + " of a job must be between");
	}

}
