package io.quorumlock.spring.schedule;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import io.quorumlock.annotation.OnMissed;
import io.quorumlock.job.ScheduledRun;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.scheduling.support.CronExpression;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * When a method is due, from its last run anywhere.
 */
class ScheduledJobTests {

	private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

	private static final Schedule HOURLY = new Schedule.Rate(Duration.ofHours(1));

	/** Spring calls the method on the hour; all columns are local times of a day. */
	@ParameterizedTest(name = "{5}")
	@CsvSource({ "09:00:00, 09:00:00, 09:00:05, 10:00:00, true, the next hour",
			"09:00:00, 09:00:00, 09:00:05, 09:00:00, false, an instance whose clock is behind",
			"09:00:00, 09:00:00, 09:00:05, 09:00:30, false, an instance that was called late",
			"09:00:00, 08:59:59.990, 08:59:59.995, 09:00:00.002, false, a timer that was early elsewhere",
			"09:00:00, 09:00:00, 09:00:05, 09:59:59.995, true, a timer that is early here",
			"09:00:00, 09:00:00, 10:10:00, 10:10:01, false, an hour that the last run covered",
			"09:00:00, 09:00:00, 09:00:05, 13:00:00, true, hours that were missed" })
	void cronIsDueOnceOnAllInstances(String due, String start, String end, String now, boolean expected, String what) {
		assertThat(isDue(cron("0 0 * * * *"), last(due, start, end, now), Trigger.SCHEDULER, at(now)))
			.isEqualTo(expected);
	}

	@ParameterizedTest(name = "{3}")
	@CsvSource({ "09:00:00.960, false, 09:00:01, a late call for the second before",
			"09:00:00.998, true, 09:00:01, a timer that is early", "09:00:01.300, true, 09:00:01, a late call" })
	void cronDoesNotRunBeforeItIsDue(String now, boolean expected, String due, String what) {
		ScheduledJob job = job(cron("* * * * * *"), OnMissed.RUN);
		Run.Last last = last("09:00:00", "09:00:00", "09:00:00.050", now);
		assertThat(job.due(last, Trigger.SCHEDULER, at(now))).isEqualTo(expected ? at(due) : null);
		if (!expected) {
			assertThat(job.callAt(last, at(now))).isEqualTo(at(due));
		}
	}

	@Test
	void cronDoesNotStopAfterARunOfAnInstanceWhoseClockWasFarAhead() {
		Run ahead = new Run(at("10:00:00"), at("10:00:00"), at("10:00:05"), null, "a");
		assertThat(isDue(cron("0 * * * * *"), new Run.Last(ahead, Duration.ofSeconds(20)), Trigger.SCHEDULER,
				at("09:00:00")))
			.isTrue();
		assertThat(isDue(cron("0 * * * * *"), new Run.Last(ahead, Duration.ofSeconds(20)), Trigger.SCHEDULER,
				at("09:00:30")))
			.isFalse();
	}

	/** As on a single instance, also when clocks are changed for the summer and back. */
	@ParameterizedTest
	@ValueSource(strings = { "0 30 2 * * *", "0 */20 * * * *", "0 0 0 1 * *", "0 0 3 * * MON" })
	void cronIsDueWheneverSpringCallsTheMethod(String expression) {
		SimpleTriggerContext context = new SimpleTriggerContext(
				Clock.fixed(Instant.parse("2026-03-27T00:00:00Z"), BERLIN));
		CronTrigger spring = new CronTrigger(expression, BERLIN);
		Run.Last last = null;
		for (int i = 0; i < 1000; i++) {
			Instant now = spring.nextExecution(context);
			assertThat(isDue(cron(expression), last, Trigger.SCHEDULER, now)).as("due at %s", now).isTrue();
			Instant end = now.plusSeconds(1);
			last = new Run.Last(new Run(now, now, end, null, "a"), Duration.ZERO);
			assertThat(isDue(cron(expression), last, Trigger.SCHEDULER, end)).as("due after %s", now).isFalse();
			context.update(now, now, end);
		}
	}

	@ParameterizedTest(name = "{4}")
	@CsvSource({ "09:00:00, 09:00:05, 09:10:00, false, a restart ten minutes later",
			"09:00:00, 09:00:05, 09:59:59.500, true, a timer that is early",
			"09:00:00, 09:00:05, 10:20:00, true, another instance with a timer of its own",
			"09:00:00, 10:30:00, 10:31:00, false, a rate that the last run covered",
			"09:00:00, 10:30:00, 11:00:00, true, the next time after such a run" })
	void rateIsCountedFromTheLastRunAnywhere(String due, String end, String now, boolean expected, String what) {
		assertThat(isDue(HOURLY, last(due, due, end, now), Trigger.SCHEDULER, at(now))).isEqualTo(expected);
	}

	@Test
	void lateStartDoesNotDelayTheNextRun() {
		Run late = new Run(at("09:00:00"), at("09:45:00"), at("10:05:00"), null, "a");
		assertThat(isDue(HOURLY, new Run.Last(late, Duration.ZERO), Trigger.SCHEDULER, at("10:05:00"))).isTrue();
	}

	@Test
	void instanceCallsTheMethodItselfIfTheSchedulerWouldComeMuchLater() {
		Run.Last last = last("09:00:00", "09:00:00", "09:00:05", "09:10:00");
		assertThat(job(HOURLY, OnMissed.RUN).callAt(last, at("09:10:00"))).isEqualTo(at("10:00:00"));
		assertThat(job(HOURLY, OnMissed.SKIP).callAt(last, at("09:10:00"))).isNull();
		Schedule cron = cron("0 0 * * * *");
		assertThat(job(cron, OnMissed.RUN).callAt(last, at("09:10:00"))).isNull();
		assertThat(job(cron, OnMissed.RUN).callAt(last, at("09:59:59.500"))).isEqualTo(at("10:00:00"));
	}

	@Test
	void rateDoesNotDependOnWallClocks() {
		Run ran = new Run(at("09:00:00"), at("09:00:00"), at("09:00:05"), null, "a");
		Instant wrong = at("17:00:00");
		assertThat(isDue(HOURLY, new Run.Last(ran, Duration.ofMinutes(10)), Trigger.SCHEDULER, wrong)).isFalse();
		assertThat(isDue(HOURLY, new Run.Last(ran, Duration.ofMinutes(60)), Trigger.SCHEDULER, wrong)).isTrue();
	}

	@Test
	void rateKeepsItsPaceAlthoughAnotherInstanceIsLate() {
		Run.Last last = last("09:00:00", "09:00:00", "09:00:05", "10:20:00");
		assertThat(job(HOURLY, OnMissed.RUN).due(last, Trigger.SCHEDULER, at("10:20:00"))).isEqualTo(at("10:00:00"));
	}

	@ParameterizedTest
	@CsvSource({ "09:30:00, 10:29:00, false", "09:30:00, 10:30:00, true" })
	void delayIsCountedFromTheEndOfTheLastRun(String end, String now, boolean expected) {
		Schedule delay = new Schedule.Delay(Duration.ofHours(1));
		assertThat(isDue(delay, last("09:00:00", "09:00:00", end, now), Trigger.SCHEDULER, at(now)))
			.isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "SCHEDULER, true", "RETRY, true", "START, false", "OPERATOR, true" })
	void methodThatNeverRanIsDueOnceItIsCalled(Trigger trigger, boolean expected) {
		assertThat(isDue(HOURLY, null, trigger, at("09:00:00"))).isEqualTo(expected);
	}

	@ParameterizedTest
	@EnumSource(names = { "RETRY", "START" })
	void missedRunIsMadeUpForUnlessThatIsNotWanted(Trigger trigger) {
		Run.Last last = last("09:00:00", "09:00:00", "09:00:05", "10:00:01");
		Schedule cron = cron("0 0 * * * *");
		assertThat(job(cron, OnMissed.RUN).due(last, trigger, at("10:00:01"))).isEqualTo(at("10:00:00"));
		assertThat(job(cron, OnMissed.SKIP).due(last, trigger, at("10:00:01"))).isNull();
		assertThat(job(cron, OnMissed.RUN).due(last, trigger, at("09:59:59.900"))).isNull();
	}

	@Test
	void runIsReadAsItWasSaved() {
		Run run = new Run(at("09:00:00"), at("09:00:01"), at("09:00:05"), at("08:00:00"), "host 1");
		assertThat(Run.parse(run.text())).isEqualTo(run);
		Run never = new Run(at("09:00:00"), at("09:00:01"), at("09:00:05"), null, "host 1");
		assertThat(Run.parse(never.text())).isEqualTo(never);
	}

	private static boolean isDue(Schedule schedule, Run.@Nullable Last last, Trigger trigger, Instant now) {
		return job(schedule, OnMissed.RUN).due(last, trigger, now) != null;
	}

	private static ScheduledJob job(Schedule schedule, OnMissed onMissed) {
		return new ScheduledJob("Jobs.run", List.of(schedule), onMissed);
	}

	private static Schedule cron(String expression) {
		return new Schedule.Cron(CronExpression.parse(expression), BERLIN);
	}

	private static Run.Last last(String due, String start, String end, String now) {
		return new Run.Last(new Run(at(due), at(start), at(end), null, "other"), Duration.between(at(end), at(now)));
	}

	private static Instant at(String time) {
		return Instant.parse("2026-12-18T" + time + "Z");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			@daily      | RUN  | 02T00:00:03 | 02T00:00:00 |
			@daily      | RUN  | 02T23:59:59 | 02T00:00:00 |
			@daily      | RUN  | 05T00:10:00 | 05T00:00:00 | 02T00:00:00
			@daily      | SKIP | 05T00:00:00 | 05T00:00:00 |
			* * * * * * | RUN  | 31T12:34:56 | 31T12:34:56 | 01T00:00:01
			PT1H        | RUN  | 01T01:20:00 | 01T01:00:00 |
			PT1H        | RUN  | 01T03:20:00 | 01T03:00:00 | 01T01:00:00
			""")
	void runStandsForAllDueTimesSinceTheLast(String schedule, OnMissed onMissed, String now, String due,
			String missed) {
		ScheduledJob job = new ScheduledJob("job",
				List.of(schedule.startsWith("P") ? new Schedule.Rate(Duration.parse(schedule))
						: new Schedule.Cron(CronExpression.parse(schedule), ZoneOffset.UTC)),
				onMissed);
		Function<String, Instant> january = (time) -> Instant.parse("2030-01-" + time + "Z");
		Instant first = january.apply("01T00:00:00");
		Instant at = january.apply(now);
		Run.Last last = new Run.Last(new Run(first, first, first, first, "a"), Duration.between(first, at));
		assertThat(job.run(last, job.due(last, Trigger.SCHEDULER, at), at))
			.isEqualTo(new ScheduledRun(january.apply(due), Optional.ofNullable(missed).map(january)));
	}

}
