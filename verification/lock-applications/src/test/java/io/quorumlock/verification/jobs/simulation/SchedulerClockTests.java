package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.schedule.stored.JobStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.scheduling.annotation.Scheduled;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that jobs run at the same times as a method without a lock, whatever the
 * scheduler's clock shows.
 */
@Tag("slow")
class SchedulerClockTests extends AbstractScenarioTests {

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			zone of the clock      | Asia/Kathmandu | ''            |                      | 0 46 13 * * *  | 2
			zone of the annotation | Asia/Kathmandu | Asia/Kolkata  |                      | 0 31 13 * * *  | 2
			clock is ahead         | UTC            | ''            | 2040-01-01T00:00:20Z | 0 * * * * *    | 3
			clock is behind        | UTC            | ''            | 2020-01-01T00:00:20Z | 0 * * * * *    | 3
			summer time begins     | Europe/Berlin  | ''            | 2030-03-31T00:57:30Z | 0 * 1-3 * * *  | 5
			summer time ends       | Europe/Berlin  | ''            | 2030-10-27T00:57:30Z | 0 * 2 * * *    | 5
			time does not exist    | UTC            | Europe/Berlin | 2030-03-31T00:58:30Z | 0 1,59 1,2 * * * | 4
			time exists twice      | UTC            | Europe/Berlin | 2030-10-27T00:29:30Z | 0 30 2 * * *   | 62
			""")
	void jobsRunWhenTheUnlockedMethodDoes(String story, String clockZone, String zone, Instant start, String cron,
			int minutes) {
		Duration offset = (start != null) ? Duration.between(Deployment.START, start) : Duration.ZERO;
		List<Instance> instances = this.deployment.start(2, AllKinds.class, "pool-size=4", "cron=" + cron,
				"zone=" + zone, "clock-zone=" + clockZone, "clock-offset=" + offset);
		this.deployment.runFor(minutes(minutes));
		List<Instant> expected = starts("unlocked").stream().distinct().toList();
		assertThat(expected).isNotEmpty();
		for (String job : List.of("locked", "leader", "item")) {
			assertThat(starts(job)).as(job).isEqualTo(expected);
			assertThat(this.deployment.dueTimes(job)).map((due) -> due.minus(offset)).as(job).isEqualTo(expected);
			assertThat(instances.get(0).status(job).state()).as(job).isEqualTo(JobStatus.State.WAITING);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "clock-offset=PT5H", "clock-offset=-PT5H" })
	void runIsCaughtUpAfterARestartAndAPauseEndsByTheSystemsClock(String offset) {
		Instance first = this.deployment.start(Reports.class, offset);
		this.deployment.runTo("08:01");
		first.run(() -> first.jobs().pause("report", at("08:12")));
		first.stop();
		this.deployment.runTo("08:11");
		this.deployment.start(Reports.class, offset);
		assertThat(this.deployment.runUntilNext("report").startedAt()).isBetween(at("08:12"), at("08:12:02"));
	}

	/** The instances' clocks show 02:29:30 in Berlin, before they are set back. */
	@Test
	void secondHalfPastTwoIsNotCaughtUp() {
		String[] properties = { "pool-size=4", "cron=0 30 2 * * *", "zone=Europe/Berlin",
				"clock-offset=" + Duration.between(Deployment.START, Instant.parse("2030-10-27T00:29:30Z")) };
		Instance first = this.deployment.start(AllKinds.class, properties);
		this.deployment.runFor(minutes(2));
		first.stop();
		this.deployment.runFor(minutes(70));
		Instance restarted = this.deployment.start(AllKinds.class, properties);
		this.deployment.runFor(minutes(2));
		for (String job : List.of("unlocked", "locked", "leader", "item")) {
			assertThat(starts(job)).as(job).hasSize(1);
		}
		assertThat(restarted.status("locked").state()).isEqualTo(JobStatus.State.WAITING);
	}

	private List<Instant> starts(String work) {
		return this.deployment.executions(work)
			.stream()
			.map((run) -> Instant.ofEpochSecond(run.startedAt().getEpochSecond()))
			.toList();
	}

	static class AllKinds extends JobBean {

		@Scheduled(cron = "${cron}", zone = "${zone}")
		void unlocked() {
			this.work.perform("unlocked");
		}

		@Scheduled(cron = "${cron}", zone = "${zone}")
		@DistributedLock("locked")
		void locked() {
			this.work.perform("locked");
		}

		@Scheduled(cron = "${cron}", zone = "${zone}")
		@LeaderOnly
		void leader() {
			this.work.perform("leader");
		}

		@Scheduled(cron = "${cron}", zone = "${zone}")
		void item() {
			this.jobs.forEach("item", List.of("item"), this.work::perform);
		}

	}

}
