package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.scheduling.annotation.Scheduled;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests for a job with a fixed rate whose work takes longer than its period. */
class OverlongRunTests extends AbstractScenarioTests {

	@ParameterizedTest
	@CsvSource({ "false, 1", "true, 1", "true, 3" })
	void runsFollowEachOtherWithoutAGap(boolean locks, int instances) {
		this.deployment.takes("report", Duration.ofMillis(1100));
		this.deployment.start(instances, ReportsAtARate.class, "rate=1s", "lock.enabled=" + locks);
		this.deployment.runUntilNext("report");
		this.deployment.runFor(Duration.ofMillis(19_500));
		assertThat(this.deployment.dueTimes("report")).hasSize(18).doesNotHaveDuplicates();
	}

	@Test
	void otherTasksOfTheSchedulerKeepTheirTurns() {
		this.deployment.takes("report", Duration.ofMillis(1500));
		this.deployment.start(WithNeighbor.class, "rate=1s");
		this.deployment.runTo("08:01");
		assertThat(this.deployment.executions("neighbor")).hasSizeGreaterThanOrEqualTo(11);
		assertThat(this.deployment.executions("report")).hasSizeGreaterThanOrEqualTo(38);
	}

	@Test
	void timesThatPassDuringARunAreCaughtUpByASingleRun() {
		this.deployment.takes((run) -> seconds(run.startedAt().isBefore(at("08:01")) ? 210 : 1));
		this.deployment.start(2, ReportsAtARate.class, "rate=1m");
		this.deployment.runTo("08:04:30");
		assertThat(this.deployment.executions()).extracting((run) -> run.startedAt().truncatedTo(ChronoUnit.SECONDS))
			.containsExactly(at("08:00:01"), at("08:03:31"), at("08:04:01"));
	}

	static class WithNeighbor extends ReportsAtARate {

		@Scheduled(cron = "0/5 * * * * *")
		void neighbor() {
			this.work.perform("neighbor");
		}

	}

}
