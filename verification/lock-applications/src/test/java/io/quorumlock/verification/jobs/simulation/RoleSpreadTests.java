package io.quorumlock.verification.jobs.simulation;

import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the work of an instance that leads two roles when a second instance starts.
 */
@Tag("gate")
class RoleSpreadTests extends AbstractScenarioTests {

	private static final List<String> ROLES = List.of("first", "second");

	@Test
	void longJobsRunToTheirEndBeforeARoleMoves() {
		this.deployment.takes((run) -> minutes(5));
		Instance first = this.deployment.start(LongJobs.class, "pool-size=2");
		this.deployment.runTo("08:10:10");
		Instance second = this.deployment.start(LongJobs.class, "pool-size=2");
		this.deployment.runTo("08:16");
		assertThat(this.deployment.executions()).hasSize(2).allMatch(Execution::hasSucceeded);
		assertThat(ROLES).allSatisfy((job) -> assertThat(second.outcomes(job)).containsExactly(Outcome.SUCCEEDED));
		assertThat(rolesLedBy(first, second)).containsExactly(1L, 1L);
	}

	@Test
	void scheduledRunIsNotInterruptedAlthoughItsMethodAlsoRunsOnGrant() {
		this.deployment.takes((run) -> run.startedAt().isBefore(Deployment.at("08:09")) ? seconds(1) : minutes(5));
		Instance first = this.deployment.start(LongJobsThatRunOnGrant.class, "pool-size=2");
		this.deployment.runTo("08:10:10");
		Instance second = this.deployment.start(LongJobsThatRunOnGrant.class, "pool-size=2");
		this.deployment.runTo("08:16");
		assertThat(this.deployment.executions()).noneMatch((run) -> run.end() == Execution.End.INTERRUPTED);
		assertThat(rolesLedBy(first, second)).containsExactly(1L, 1L);
	}

	@Test
	void rolesOfLoopsAreSpread() {
		this.deployment.takes((turn) -> seconds(1));
		Instance first = this.deployment.start(Loops.class);
		this.deployment.runFor(seconds(10));
		assertThat(rolesLedBy(first)).containsExactly(2L);
		Instance second = this.deployment.start(Loops.class);
		this.deployment.runFor(minutes(2));
		assertThat(rolesLedBy(first, second)).containsExactly(1L, 1L);
		assertThat(this.deployment.executions()).noneMatch((turn) -> turn.end() == Execution.End.INTERRUPTED);
	}

	@Test
	void taskThatRunsOnGrantIsNotInterruptedUnderAWorkLeaseOfItsOwn() {
		this.deployment.takes((task) -> minutes(5));
		this.deployment.start(Tasks.class);
		this.deployment.runFor(seconds(10));
		this.deployment.start(Tasks.class);
		this.deployment.runFor(minutes(5));
		assertThat(this.deployment.executions()).filteredOn(Execution::hasSucceeded).hasSize(2);
	}

	private static List<Long> rolesLedBy(Instance... instances) {
		return Stream.of(instances)
			.map((instance) -> instance.bean(LeaderElection.class))
			.map((election) -> ROLES.stream().filter((role) -> election.leadership(role).isLeader()).count())
			.toList();
	}

	static class LongJobs extends JobBean {

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@LeaderOnly("first")
		void first() {
			this.work.perform("first");
		}

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@LeaderOnly("second")
		void second() {
			this.work.perform("second");
		}

	}

	static class LongJobsThatRunOnGrant extends JobBean {

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@LeaderOnly(role = "first", runOnGrant = true)
		void first() {
			this.work.perform("first");
		}

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@LeaderOnly(role = "second", runOnGrant = true)
		void second() {
			this.work.perform("second");
		}

	}

	static class Loops extends JobBean {

		@Autowired
		LeaderElection election;

		@LeaderOnly(role = "first", runOnGrant = true)
		void first() {
			lead("first");
		}

		@LeaderOnly(role = "second", runOnGrant = true)
		void second() {
			lead("second");
		}

		void lead(String role) {
			while (this.election.leadership(role).isLeader()) {
				this.work.perform(role);
			}
		}

	}

	static class Tasks extends Loops {

		@Override
		void lead(String role) {
			Lease workLease = this.election.leadership(role).enter().orElseThrow();
			try (workLease) {
				this.work.perform(role);
			}
		}

	}

}
