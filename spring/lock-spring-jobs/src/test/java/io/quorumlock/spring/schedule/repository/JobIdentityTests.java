package io.quorumlock.spring.schedule.repository;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

import io.quorumlock.LockName;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.spring.schedule.stored.ScheduleInForce;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.Schedule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.scheduling.support.CronExpression;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for how a job and its schedule are recognized. */
class JobIdentityTests {

	private static final Instant NOON = Instant.parse("2030-01-31T12:00:00Z");

	/** Instances of other versions look for these keys, so they must not change. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			         |      | Mail.send | Mail.send               | Mail.send
			         | mail | mail      | _job_:mail Mail.send    | _job_:mail:c40dc1061d82 Mail.send _last_job_
			letters  | mail | letters   | _job_:letters Mail.send | _job_:letters Mail.send
			Old.send |      | Old.send  | Old.send Mail.send      | Old.send Mail.send
			""")
	void keysOfAJob(String explicitName, String lock, String id, String control, String runs) {
		JobKeys keys = JobKeys.of(job(explicitName, "0 0 1 * * *", "UTC"), lock);
		assertThat(keys.id()).isEqualTo(id);
		assertThat(keys.control()).containsExactly(control.split(" "));
		assertThat(keys.allOfRuns()).containsExactly(runs.split(" "));
	}

	@Test
	void longestNameHasLegalKeys() {
		String name = "n".repeat(LockName.MAX_NAME_LENGTH);
		assertThat(JobKeys.of(job(null, "0 0 1 * * *", "UTC"), name).runs())
			.allSatisfy((key) -> assertThat(LockName.requireLegal("checkpoint", key)).isEqualTo(key));
	}

	@ParameterizedTest
	@CsvSource({ "0 0 1 * * *, Etc/UTC, true", "0 0 2 * * *, UTC, false", "0 0 1 * * *, Europe/Berlin, false" })
	void scheduleIsTheSameOnlyInTheSameZone(String cron, String zone, boolean same) {
		assertThat(job(null, cron, zone).signature().equals(job(null, "0 0 1 * * *", "UTC").signature()))
			.isEqualTo(same);
	}

	/** Instances start with the given schedules, one each hour. */
	@ParameterizedTest(name = "{4}")
	@CsvSource(delimiter = '|', textBlock = """
			a       | false | 0 | true  | the first start
			a a     | true  | 0 | true  | a restart
			a b     | false | 1 | false | a new schedule
			a off a | true  | 2 | false | a cron that was disabled when it was due
			a off a | false | 0 | true  | a cron that is disabled on some instances only
			off a   | false | 1 | false | a cron that is enabled for the first time
			a b c a | false | 3 | false | an old schedule that comes back
			""")
	void scheduleIsInForceSince(String starts, boolean wasDue, int hour, boolean isFirst, String what) {
		ScheduleInForce inForce = null;
		Instant now = NOON;
		for (String schedule : List.of(starts.split(" "))) {
			inForce = ScheduleInForce.after(inForce, schedule, now, (since) -> wasDue);
			now = now.plus(Duration.ofHours(1));
		}
		assertThat(inForce.current().since()).isEqualTo(NOON.plus(Duration.ofHours(hour)));
		assertThat(inForce.current().isFirst()).isEqualTo(isFirst);
	}

	private static JobDefinition job(String explicitName, String cron, String zone) {
		return new JobDefinition("Mail.send", explicitName,
				List.of(new Schedule.Cron(CronExpression.parse(cron), ZoneId.of(zone))), OnMissed.RUN);
	}

}
