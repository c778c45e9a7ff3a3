package io.quorumlock.verification.jobs.simulation;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.scheduling.annotation.Scheduled;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests what the log says about a run that is caught up. */
class CatchUpLogTests extends AbstractScenarioTests {

	@Test
	void lineNamesTheTimeOfTheRunAndTheEarliestMissedTime() {
		Instance restarted = restart(Reports.class, "08:11", "08:45");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"), at("08:40"));
		assertThat(linesOfJobs(restarted)).singleElement()
			.asString()
			.contains("was due at " + local(at("08:40")) + " and no instance ran it",
					"missed runs since " + local(at("08:20")), "onMissed = SKIP");
	}

	@Test
	void skippingAsTheLineProposesLeavesTheMissedRunOut() {
		Instance restarted = restart(SkippingReports.class, "08:11", "08:45");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"));
		assertThat(linesOfJobs(restarted)).isEmpty();
	}

	/** The first call of the new instance finds that the store is not ready for it. */
	@ParameterizedTest
	@ValueSource(classes = { Poll.class, PollOfLeader.class, CronPoll.class })
	void pollLogsNothingAfterARestart(Class<?> poll) {
		Instance first = this.deployment.start(poll);
		this.deployment.runTo("08:01:02");
		first.stop();
		this.deployment.runTo("08:02:07");
		this.deployment.store().goDown(seconds(1));
		Instance restarted = this.deployment.start(poll);
		this.deployment.runFor(seconds(30));
		assertThat(this.deployment.executions("poll")).anyMatch((run) -> run.instance() == restarted);
		assertThat(linesOfJobs(restarted)).isEmpty();
	}

	@Test
	void runOfAKilledInstanceIsNotCalledMissed() {
		this.deployment.takes("report", minutes(2));
		List<Instance> instances = this.deployment.start(2, Reports.class);
		Instance killed = this.deployment.runUntilNext("report").instance();
		this.deployment.runFor(seconds(10));
		killed.kill();
		this.deployment.runTo("08:15");
		assertThat(linesOfJobs(other(instances, killed))).singleElement()
			.asString()
			.endsWith("runs again, because its run for " + local(at("08:10")) + " on instance '" + killed.name()
					+ "' was cut short");
	}

	private Instance restart(Class<?> jobs, String stop, String start) {
		Instance first = this.deployment.start(jobs);
		this.deployment.runTo(stop);
		first.stop();
		this.deployment.runTo(start);
		Instance restarted = this.deployment.start(jobs);
		this.deployment.runFor(seconds(30));
		return restarted;
	}

	private static List<String> linesOfJobs(Instance instance) {
		return instance.log().stream().filter((line) -> line.contains("Scheduled method")).toList();
	}

	private static String local(Instant time) {
		return time.atZone(ZoneId.systemDefault()).toOffsetDateTime().toString();
	}

	static class Poll extends JobBean {

		@Scheduled(fixedDelay = 5000)
		@DistributedLock("poll")
		void poll() {
			this.work.perform("poll");
		}

	}

	static class PollOfLeader extends JobBean {

		@Scheduled(fixedDelay = 5000)
		@LeaderOnly
		void poll() {
			this.work.perform("poll");
		}

	}

	static class CronPoll extends JobBean {

		@Scheduled(cron = "0 * * * * *")
		@DistributedLock("poll")
		void poll() {
			this.work.perform("poll");
		}

	}

}
