package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.scheduling.annotation.Scheduled;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Counts the round trips to the store that jobs cause, and checks what saving them must
 * not cost.
 */
class JobCostTests extends AbstractScenarioTests {

	private static final int IDLE_POLLS_PER_MINUTE = 4;

	@ParameterizedTest
	@ValueSource(strings = { "rate=2s", "rate=20s", "delay=2s", "delay=20s", "cron=0/10 * * * * *" })
	void runCostsSixRoundTripsAtMostAndOneOnEachOtherInstance(String schedule) {
		this.deployment.takes("report", Duration.ofMillis(1));
		for (int i = 0; i < 3; i++) {
			this.deployment.start(AnySchedule.class, schedule).process().setClockAhead(Duration.ofMillis(100L * i));
			this.deployment.runFor(Duration.ofMillis(2317));
		}
		this.deployment.runTo("08:00:45.5");
		Map<Instance, Integer> trips = roundTripsIn(minutes(1));
		int runs = this.deployment.executions().size();
		assertThat(runs).isGreaterThanOrEqualTo(3);
		trips.forEach((instance, count) -> assertThat(count).as(instance.name())
			.isLessThanOrEqualTo(6 * runsOf(instance) + (runs - runsOf(instance)) + IDLE_POLLS_PER_MINUTE));
	}

	@Test
	void instancesThatLoseTheRaceForATickConfirmTheRunWithOnePoll() {
		this.deployment.start(3, AnySchedule.class, "cron=4/15 * * * * *");
		this.deployment.runTo("08:05:03");
		roundTripsIn(seconds(2)).forEach((instance, count) -> assertThat(count).isEqualTo(1 + 4 * runsOf(instance)));
		assertThat(roundTripsIn(seconds(9)).values()).containsExactlyInAnyOrder(0, 1, 1);
	}

	@Test
	void longRunCostsTheOtherInstancesOnePollInThreeSeconds() {
		this.deployment.takes("report", minutes(2));
		List<Instance> instances = this.deployment.start(2, Reports.class);
		Instance runner = this.deployment.runUntilNext("report").instance();
		this.deployment.runFor(seconds(10));
		assertThat(roundTripsIn(minutes(1))).containsEntry(runner, IDLE_POLLS_PER_MINUTE)
			.containsEntry(other(instances, runner), 20);
	}

	@Test
	void idleInstanceReadsAllItsJobsTogether() {
		Instance instance = this.deployment.create(
				List.of(JobKind.Invoices.class, JobKind.Reminders.class, JobKind.Prices.class, JobKind.Outbox.class),
				"cron=0 0 3 * * *", "period=1h");
		instance.call(instance::boot);
		this.deployment.runFor(seconds(20));
		assertThat(roundTripsIn(minutes(1))).containsEntry(instance, IDLE_POLLS_PER_MINUTE);
	}

	@Test
	void runDoesNotWaitForTheNextPollIfOtherCodeOfARunnerHadItsLock() {
		this.deployment.start(2, AnySchedule.class, "cron=1 * * * * *");
		Instance runner = this.deployment.runUntilNext("report").instance();
		this.deployment.runTo("08:01");
		Lease lease = runner.call(() -> runner.bean(LockManager.class).acquire(LeaseRequest.of("report")));
		this.deployment.runTo("08:01:01.3");
		runner.run(lease::close);
		assertThat(this.deployment.runUntilNext("report").startedAt()).isBefore(at("08:01:02"));
	}

	/**
	 * Forgets the runs so far, lets time pass, and returns the round trips in that time.
	 */
	private Map<Instance, Integer> roundTripsIn(Duration time) {
		SimulatedStore store = this.deployment.store();
		Map<Instance, Integer> trips = new LinkedHashMap<>();
		this.deployment.instances().forEach((instance) -> trips.put(instance, store.roundTripsOf(instance)));
		this.deployment.executions().clear();
		this.deployment.runFor(time);
		trips.replaceAll((instance, before) -> store.roundTripsOf(instance) - before);
		return trips;
	}

	private int runsOf(Instance instance) {
		return (int) this.deployment.executions().stream().filter((run) -> run.instance() == instance).count();
	}

	static class AnySchedule extends JobBean {

		@Scheduled(cron = "${cron:}", fixedRateString = "${rate:}", fixedDelayString = "${delay:}")
		@DistributedLock("report")
		void report() {
			this.work.perform("report");
		}

	}

}
