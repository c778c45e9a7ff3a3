package io.quorumlock.spring.schedule.timing;

import java.lang.reflect.Method;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.quorumlock.annotation.OnMissed;
import io.quorumlock.spring.schedule.scheduler.TaskOwners;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link TaskSchedules} with Spring's own router and scheduler. */
class TaskSchedulesTests {

	/**
	 * The signature is part of stored keys, and version 0.4 computes it from the
	 * annotation.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			macro   | cron 0 0 0 * * * DEFAULT
			zoned   | cron 0 0 3 * * MON-FRI America/Los_Angeles
			several | 1.5s after each run,cron 0 0 3 * * * Z,every 1h30m
			""")
	void taskHasTheSignatureOfItsAnnotation(String name, String expected) throws Exception {
		Method method = Reports.class.getDeclaredMethod(name);
		JobDefinition declared = new JobDefinitionReader((text) -> text).read(Reports.class, method, OnMissed.RUN,
				(mistake) -> {
				});
		assertThat(declared.with(schedulesOf(method)).signature()).isEqualTo(declared.signature())
			.isEqualTo(expected.replace("DEFAULT", ZoneId.systemDefault().normalized().getId()));
	}

	@Test
	void zoneComesFromTheSchedulerThatTheMethodNames() throws Exception {
		assertThat(schedulesOf(Reports.class.getDeclaredMethod("elsewhere"))).singleElement()
			.hasFieldOrPropertyWithValue("zone", ZoneId.of("Asia/Kathmandu"));
	}

	private static List<Schedule> schedulesOf(Method method) {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.register(TaskOwners.class, TaskSchedulerDecorator.class);
			context.registerBean(SmartInitializingSingleton.class,
					() -> context.getBean(TaskSchedulerDecorator.class)::install);
			context.registerBean("reports", Reports.class);
			context.refresh();
			return context.getBean(TaskSchedulerDecorator.class)
				.handles("reports", method)
				.stream()
				.map(TaskSchedules::of)
				.toList();
		}
	}

	@EnableScheduling
	static class Reports {

		@Bean
		ThreadPoolTaskScheduler taskScheduler() {
			return new ThreadPoolTaskScheduler();
		}

		@Bean
		ThreadPoolTaskScheduler nepal() {
			ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
			// Holds at any speed: only the zone of the clock is compared
			scheduler.setClock(Clock.system(ZoneId.of("Asia/Kathmandu")));
			return scheduler;
		}

		@Scheduled(cron = "@daily")
		void macro() {
		}

		@Scheduled(cron = "0 0 3 * * MON-FRI", zone = "PST")
		void zoned() {
		}

		@Scheduled(fixedRate = 90, timeUnit = TimeUnit.MINUTES)
		@Scheduled(fixedDelayString = "1500ms")
		@Scheduled(cron = "0 0 3 * * *", zone = "UTC")
		@Scheduled(initialDelay = 1)
		void several() {
		}

		@Scheduled(cron = "@daily", scheduler = "nepal")
		void elsewhere() {
		}

	}

}
