package io.quorumlock.spring.schedule.timing;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

import io.quorumlock.annotation.OnMissed;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.schedule.stored.SavedRun;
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
 * Tests for {@link JobTiming}, which decides when a job is due.
 */
class JobTimingTests {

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
		assertThat(isDue(cron("0 0 * * * *"), last(due, start, end, now), TaskCallReason.TICK, at(now)))
			.isEqualTo(expected);
	}

	@ParameterizedTest(name = "{3}")
	@CsvSource({ "09:00:00.960, false, 09:00:01, a late call for the second before",
			"09:00:00.998, true, 09:00:01, a timer that is early", "09:00:01.300, true, 09:00:01, a late call" })
	void cronDoesNotRunBeforeItIsDue(String now, boolean expected, String due, String what) {
		JobTiming timing = timing(cron("* * * * * *"), OnMissed.RUN, last("09:00:00", "09:00:00", "09:00:00.050", now),
				at(now));
		assertThat(dueAt(timing, TaskCallReason.TICK)).isEqualTo(expected ? at(due) : null);
		assertThat(timing.callAt(true)).isEqualTo(at(due).plus(Schedule.TIMER_ERROR));
	}

	@Test
	void cronDoesNotStopAfterARunOfAnInstanceWhoseClockWasFarAhead() {
		SavedRun ahead = new SavedRun(at("10:00:00"), at("10:00:00"), at("10:00:05"), null, "a");
		assertThat(isDue(cron("0 * * * * *"), new SavedRun.Last(ahead, Duration.ofSeconds(20)), TaskCallReason.TICK,
				at("09:00:00")))
			.isTrue();
		assertThat(isDue(cron("0 * * * * *"), new SavedRun.Last(ahead, Duration.ofSeconds(20)), TaskCallReason.TICK,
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
		SavedRun.Last last = null;
		for (int i = 0; i < 1000; i++) {
			Instant now = spring.nextExecution(context);
			assertThat(isDue(cron(expression), last, TaskCallReason.TICK, now)).as("due at %s", now).isTrue();
			Instant end = now.plusSeconds(1);
			last = new SavedRun.Last(new SavedRun(now, now, end, null, "a"), Duration.ZERO);
			assertThat(isDue(cron(expression), last, TaskCallReason.TICK, end)).as("due after %s", now).isFalse();
			context.update(now, now, end);
		}
	}

	/** At 01:00 UTC on 25 October 2026, Berlin's clocks go back from 03:00 to 02:00. */
	@ParameterizedTest(name = "{6}")
	@CsvSource(delimiter = '|', textBlock = """
			0 30 2 * * *   | 25T00:30 | TICK     | 25T01:30 | 25T01:30 |          | Spring calls twice
			0 30 2 * * *   | 25T00:30 | TICK     | 25T01:45 | 25T01:30 |          | its second call is late
			0 30 2 * * *   | 25T00:30 | CATCH_UP | 25T01:31 |          |          | the second time is missed
			0 30 2 * * *   | 25T00:30 | CATCH_UP | 25T12:00 |          |          | and stays missed
			0 30 2 * * *   | 25T00:30 | TICK     | 26T01:30 | 26T01:30 |          | the next night stands alone
			0 30 2 * * *   | 25T00:30 | CATCH_UP | 27T12:00 | 27T01:30 | 26T01:30 | later nights are caught up
			0 30 2 * * *   | 24T00:30 | CATCH_UP | 25T00:45 | 25T00:30 |          | the first time is missed
			0 30 2 * * *   | 24T00:30 | CATCH_UP | 25T12:00 | 25T01:30 | 25T00:30 | both times are missed
			0 0,30 2 * * * | 25T00:30 | CATCH_UP | 25T12:00 |          |          | two times come twice
			0 0,30 2 * * * | 25T01:00 | CATCH_UP | 25T12:00 |          |          | one of them has run twice
			0 0,30 2 * * * | 25T00:00 | CATCH_UP | 25T12:00 | 25T01:30 | 25T00:30 | one of them has never run
			0 30 2,3 * * * | 25T00:30 | CATCH_UP | 25T12:00 | 25T02:30 |          | a later time is missed
			0 30 * * * *   | 25T00:30 | CATCH_UP | 25T01:45 | 25T01:30 |          | an hourly job has one more hour
			""")
	void timeThatComesTwiceIsNotCaughtUpIfItHasRun(String expression, String ran, TaskCallReason reason, String now,
			String due, String missed, String what) {
		Function<String, Instant> october = (time) -> Instant.parse("2026-10-" + time + ":00Z");
		Instant last = october.apply(ran);
		JobTiming timing = timing(cron(expression), OnMissed.RUN,
				new SavedRun.Last(new SavedRun(last, last, last, last, "a"), Duration.ZERO), october.apply(now));
		DueRun run = timing.due(reason);
		if (due == null) {
			assertThat(run).isNull();
			assertThat(timing.next()).isAfter(october.apply("26T00:00"));
			assertThat(timing.overdue(last, Duration.ZERO)).isNull();
		}
		else {
			assertThat(run.run())
				.isEqualTo(new ScheduledRun(october.apply(due), Optional.ofNullable(missed).map(october)));
		}
	}

	/** On 29 March 2026, Berlin's clocks go from 02:00 to 03:00. */
	@Test
	void timeThatDoesNotExistHasNoRun() {
		Instant last = Instant.parse("2026-03-28T01:30:00Z");
		JobTiming timing = timing(cron("0 30 2 * * *"), OnMissed.RUN,
				new SavedRun.Last(new SavedRun(last, last, last, last, "a"), Duration.ZERO),
				Instant.parse("2026-03-29T12:00:00Z"));
		assertThat(timing.due(TaskCallReason.CATCH_UP)).isNull();
		assertThat(timing.next()).isEqualTo("2026-03-30T00:30:00Z");
	}

	@ParameterizedTest(name = "{4}")
	@CsvSource({ "09:00:00, 09:00:05, 09:10:00, false, a restart ten minutes later",
			"09:00:00, 09:00:05, 09:59:59.500, true, a timer that is early",
			"09:00:00, 09:00:05, 10:20:00, true, another instance with a timer of its own",
			"09:00:00, 10:30:00, 10:31:00, true, a time that passed during the last run",
			"09:00:00, 10:30:00, 11:00:00, true, the next time after such a run" })
	void rateIsCountedFromTheLastRunAnywhere(String due, String end, String now, boolean expected, String what) {
		assertThat(isDue(HOURLY, last(due, due, end, now), TaskCallReason.TICK, at(now))).isEqualTo(expected);
	}

	@Test
	void lateStartDoesNotDelayTheNextRun() {
		SavedRun late = new SavedRun(at("09:00:00"), at("09:45:00"), at("10:05:00"), null, "a");
		assertThat(isDue(HOURLY, new SavedRun.Last(late, Duration.ZERO), TaskCallReason.TICK, at("10:05:00"))).isTrue();
	}

	@ParameterizedTest(name = "{4}")
	@CsvSource({ "PT1H, RUN, false, 10:00:00.010, Spring's own call may be an hour away",
			"PT1H, SKIP, true, , nothing is caught up", "PT2S, RUN, false, 09:00:07, Spring calls a frequent job soon",
			"0 0 * * * *, RUN, false, 10:00:01, Spring's call goes first",
			"0 0 * * * *, RUN, true, 10:00:00.010, Spring's call has come in vain" })
	void oneMoreCallIsPlanned(String schedule, OnMissed onMissed, boolean isRefused, String expected, String what) {
		SavedRun.Last last = last("09:00:00", "09:00:00", "09:00:01", "09:00:01");
		assertThat(timing(schedule(schedule), onMissed, last, at("09:00:01")).callAt(isRefused))
			.isEqualTo((expected != null) ? at(expected) : null);
	}

	@Test
	void rateDoesNotDependOnWallClocks() {
		SavedRun ran = new SavedRun(at("09:00:00"), at("09:00:00"), at("09:00:05"), null, "a");
		Instant wrong = at("17:00:00");
		assertThat(isDue(HOURLY, new SavedRun.Last(ran, Duration.ofMinutes(10)), TaskCallReason.TICK, wrong)).isFalse();
		assertThat(isDue(HOURLY, new SavedRun.Last(ran, Duration.ofMinutes(60)), TaskCallReason.TICK, wrong)).isTrue();
	}

	@Test
	void rateKeepsItsPaceAlthoughAnotherInstanceIsLate() {
		SavedRun.Last last = last("09:00:00", "09:00:00", "09:00:05", "10:20:00");
		assertThat(dueAt(timing(HOURLY, OnMissed.RUN, last, at("10:20:00")), TaskCallReason.TICK))
			.isEqualTo(at("10:00:00"));
	}

	@ParameterizedTest
	@CsvSource({ "09:30:00, 10:29:00, false", "09:30:00, 10:30:00, true" })
	void delayIsCountedFromTheEndOfTheLastRun(String end, String now, boolean expected) {
		Schedule delay = new Schedule.Delay(Duration.ofHours(1));
		assertThat(isDue(delay, last("09:00:00", "09:00:00", end, now), TaskCallReason.TICK, at(now)))
			.isEqualTo(expected);
	}

	@ParameterizedTest
	@EnumSource
	void rateThatNeverRanIsDueOnceItIsCalled(TaskCallReason reason) {
		assertThat(dueAt(timing(HOURLY, OnMissed.RUN, null, at("09:00:00")), reason)).isEqualTo(at("09:00:00"));
	}

	@Test
	void missedRunIsCaughtUpUnlessThatIsNotWanted() {
		SavedRun.Last last = last("09:00:00", "09:00:00", "09:00:05", "10:00:01");
		Schedule cron = cron("0 0 * * * *");
		assertThat(dueAt(timing(cron, OnMissed.RUN, last, at("10:00:01")), TaskCallReason.CATCH_UP))
			.isEqualTo(at("10:00:00"));
		assertThat(dueAt(timing(cron, OnMissed.SKIP, last, at("10:00:01")), TaskCallReason.CATCH_UP)).isNull();
		assertThat(dueAt(timing(cron, OnMissed.RUN, last, at("09:59:59.900")), TaskCallReason.CATCH_UP)).isNull();
	}

	/** The last run was at 01:00, and the schedule is in force since 15:00. */
	@ParameterizedTest(name = "{4}")
	@CsvSource(delimiter = '|', textBlock = """
			0 0 2 * * *  | 15:00:05 |          |          | a time that has passed today
			0 0 * * * *  | 16:00:00 | 16:00:00 |          | the first time since
			0 0 * * * *  | 18:30:00 | 18:00:00 | 16:00:00 | times that were missed since
			PT1H         | 15:00:05 | 15:00:00 |          | a shorter rate
			PT20H        | 15:00:05 |          |          | a longer rate
			""")
	void newScheduleDoesNotApplyToThePast(String schedule, String now, String due, String missed, String what) {
		JobView view = view(last("01:00:00", "01:00:00", "01:00:05", now));
		DueRun run = new JobTiming(job(schedule(schedule), OnMissed.RUN), RunKind.SINGLE, view, at("15:00:00"), at(now))
			.due(TaskCallReason.CATCH_UP);
		assertThat((run != null) ? run.run() : null).isEqualTo(
				(due != null) ? new ScheduledRun(at(due), Optional.ofNullable(missed).map(JobTimingTests::at)) : null);
	}

	/** The job runs at 01:00 each day, and the schedule is in force since 15:00. */
	@ParameterizedTest(name = "{5}")
	@CsvSource(delimiter = '|', textBlock = """
			CUT_SHORT | false | CATCH_UP | 01:00:00 | false | a first run that was cut short
			CUT_SHORT | false | OPERATOR | 01:00:00 | false | an operator completes it
			FAILED    | true  | CATCH_UP |          |       | a failure is not retried
			FAILED    | true  | OPERATOR | 01:00:00 | true  | an operator repeats the failed time
			SUCCEEDED | true  | OPERATOR | 16:00:00 | false | an operator's run after a success
			""")
	void latestRunDecidesWhichTimeIsRun(HistoryEntry.Outcome outcome, boolean isSaved, TaskCallReason reason,
			String due, Boolean isRepeat, String what) {
		JobView view = view(isSaved ? last("01:00:00", "01:00:00", "01:00:05", "16:00:00") : null,
				past("01:00:00", isSaved ? Duration.ofSeconds(5) : null, outcome));
		DueRun run = new JobTiming(job(cron("0 0 2 * * *"), OnMissed.RUN), RunKind.SINGLE, view, at("15:00:00"),
				at("16:00:00"))
			.due(reason);
		assertThat(run)
			.isEqualTo((due != null) ? new DueRun(new ScheduledRun(at(due), Optional.empty()), isRepeat, null) : null);
	}

	@Test
	void timesThatAreNotCaughtUpAreShownAsSkipped() {
		SavedRun.Last last = last("09:00:00", "09:00:00", "09:00:05", "13:00:00");
		assertThat(timing(cron("0 0 * * * *"), OnMissed.SKIP, last, at("13:00:00")).due(TaskCallReason.TICK).skipped())
			.isEqualTo(at("10:00:00"));
		assertThat(timing(cron("0 0 * * * *"), OnMissed.RUN, last, at("13:00:00")).due(TaskCallReason.TICK).skipped())
			.isNull();
	}

	/** After a loss of data, the history can know a later run than the last run. */
	@Test
	void timeThatIsInTheHistoryIsNotShownAsSkipped() {
		JobView view = view(last("09:00:00", "09:00:00", "09:00:05", "11:00:00"),
				past("10:00:00", Duration.ofSeconds(5), HistoryEntry.Outcome.SUCCEEDED));
		JobTiming timing = new JobTiming(job(cron("0 0 * * * *"), OnMissed.SKIP), RunKind.SINGLE, view, null,
				at("11:00:00"));
		assertThat(timing.due(TaskCallReason.TICK).skipped()).isNull();
	}

	/** The job is due each hour, and its run of 09:00 took the given time. */
	@ParameterizedTest(name = "{5}")
	@CsvSource(delimiter = '|', textBlock = """
			PT5S  | false | 00:00:00 | 10:00:10 |       | within the grace
			PT5S  | false | 00:00:00 | 10:02:00 | PT2M  | two minutes late
			PT5S  | false | 10:30:00 | 10:02:00 |       | within the initial delay
			PT5S  | true  | 00:00:00 | 10:59:00 |       | a run in progress
			PT5S  | true  | 00:00:00 | 11:01:00 | PT1M  | a run that has outlasted the next time
			PT45M | true  | 00:00:00 | 11:20:00 |       | a run of a job that is always slow
			PT45M | true  | 00:00:00 | 11:31:00 | PT1M  | twice as slow as ever
			""")
	void jobIsOverdue(Duration usual, boolean isRunning, String notBefore, String now, Duration late, String what) {
		HistoryEntry before = past("09:00:00", usual, HistoryEntry.Outcome.SUCCEEDED);
		SavedRun.Last last = last("09:00:00", "09:00:00", "09:00:05", now);
		JobView view = isRunning ? view(last, past("10:00:00", null, HistoryEntry.Outcome.RUNNING), before)
				: view(last, before);
		assertThat(new JobTiming(job(cron("0 0 * * * *"), OnMissed.RUN), RunKind.SINGLE, view, null, at(now))
			.overdue(at(notBefore), Duration.ZERO)).isEqualTo(late);
	}

	@Test
	void roundThatWasJustOvertakenIsShownAsRunning() {
		JobView view = view(null, past("10:00:00", Duration.ofSeconds(1), HistoryEntry.Outcome.SUCCEEDED),
				past("09:00:00", null, HistoryEntry.Outcome.CUT_SHORT));
		assertThat(RunKind.ROUND.shown(view, at("10:00:02"))).extracting(HistoryEntry::outcome)
			.containsExactly(HistoryEntry.Outcome.SUCCEEDED, HistoryEntry.Outcome.RUNNING);
	}

	@Test
	void runIsReadAsItWasSaved() {
		SavedRun run = new SavedRun(at("09:00:00"), at("09:00:01"), at("09:00:05"), at("08:00:00"), "host 1");
		assertThat(SavedRun.parse(run.text())).isEqualTo(run);
		SavedRun never = new SavedRun(at("09:00:00"), at("09:00:01"), at("09:00:05"), null, "host 1");
		assertThat(SavedRun.parse(never.text())).isEqualTo(never);
	}

	private static boolean isDue(Schedule schedule, SavedRun.Last last, TaskCallReason reason, Instant now) {
		return timing(schedule, OnMissed.RUN, last, now).due(reason) != null;
	}

	private static Instant dueAt(JobTiming timing, TaskCallReason reason) {
		DueRun due = timing.due(reason);
		return (due != null) ? due.run().dueAt() : null;
	}

	private static JobTiming timing(Schedule schedule, OnMissed onMissed, SavedRun.Last last, Instant now) {
		return new JobTiming(job(schedule, onMissed), RunKind.SINGLE, view(last), null, now);
	}

	private static JobView view(SavedRun.Last last, HistoryEntry... history) {
		return new JobView(last, new RunHistory(List.of(history), false), OptionalInt.empty());
	}

	private static HistoryEntry past(String due, Duration duration, HistoryEntry.Outcome outcome) {
		return new HistoryEntry(at(due), at(due), "other", duration, outcome, null);
	}

	private static JobDefinition job(Schedule schedule, OnMissed onMissed) {
		return new JobDefinition("Jobs.run", null, List.of(schedule), onMissed);
	}

	private static Schedule schedule(String text) {
		return text.startsWith("P") ? new Schedule.Rate(Duration.parse(text))
				: new Schedule.Cron(CronExpression.parse(text), ZoneOffset.UTC);
	}

	private static Schedule cron(String expression) {
		return new Schedule.Cron(CronExpression.parse(expression), BERLIN);
	}

	private static SavedRun.Last last(String due, String start, String end, String now) {
		return new SavedRun.Last(new SavedRun(at(due), at(start), at(end), null, "other"),
				Duration.between(at(end), at(now)));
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
		Function<String, Instant> january = (time) -> Instant.parse("2030-01-" + time + "Z");
		Instant first = january.apply("01T00:00:00");
		Instant at = january.apply(now);
		SavedRun.Last last = new SavedRun.Last(new SavedRun(first, first, first, first, "a"),
				Duration.between(first, at));
		assertThat(timing(schedule(schedule), onMissed, last, at).due(TaskCallReason.TICK).run())
			.isEqualTo(new ScheduledRun(january.apply(due), Optional.ofNullable(missed).map(january)));
	}

}
