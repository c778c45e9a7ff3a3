package io.quorumlock.spring.schedule.scheduler;

import java.time.ZoneOffset;

import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import io.quorumlock.spring.fake.Warnings;
import org.junit.jupiter.api.Test;
import org.mockito.MockedStatic;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.security.scheduling.DelegatingSecurityContextTaskScheduler;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockStatic;

/** What happens if a version of Spring lacks a private field that jobs read. */
class SchedulerFieldsTests {

	private final ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();

	private final TaskScheduler wrapper = new DelegatingSecurityContextTaskScheduler(this.scheduler);

	private final CronTrigger trigger = new CronTrigger("@daily");

	@Test
	void presentFieldsAndUnknownSchedulersCauseNoWarning() {
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			assertThat(SchedulerFields.zoneOf(this.trigger, ZoneOffset.UTC)).isEqualTo(ZoneOffset.UTC);
			assertThat(SchedulerFields.decoratorOf(this.scheduler)).isNotNull();
			assertThat(SchedulerFields.delegateOf(this.wrapper)).isSameAs(this.scheduler);
			assertThat(SchedulerFields.decoratorOf(mock(TaskScheduler.class))).isNull();
			assertThat(SchedulerFields.delegateOf(mock(TaskScheduler.class))).isNull();
			assertThat(warnings.messages()).isEmpty();
		}
	}

	@Test
	void eachMissingFieldHasOneWarning() {
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			MockedStatic<ReflectionUtils> withoutFields = mockStatic(ReflectionUtils.class);
			try (withoutFields) {
				for (int i = 0; i < 2; i++) {
					assertThat(SchedulerFields.zoneOf(this.trigger, ZoneOffset.UTC)).isNull();
					assertThat(SchedulerFields.decoratorOf(this.scheduler)).isNull();
					assertThat(SchedulerFields.delegateOf(this.wrapper)).isNull();
				}
			}
			assertThat(warnings.messages()).satisfiesExactly(
					(zone) -> assertThat(zone).contains("'zoneId'", "keep the cron expression"),
					(decorator) -> assertThat(decorator).contains("'taskDecorator'", "without the TaskDecorator"),
					(delegate) -> assertThat(delegate).contains("'delegate'", IncompatibleLibraryWarning.REMEDY));
		}
	}

}
