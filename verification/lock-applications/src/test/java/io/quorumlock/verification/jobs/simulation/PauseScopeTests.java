package io.quorumlock.verification.jobs.simulation;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.LockScope;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.job.JobName;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.stored.JobPause;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the pauses of jobs that have the same method, but another lock in each
 * region.
 */
class PauseScopeTests extends AbstractScenarioTests {

	@ParameterizedTest
	@ValueSource(classes = { Locked.class, Named.class, Global.class, OfLeader.class })
	void eachRegionKeepsItsOwnPauseThroughRestarts(Class<?> jobs) {
		Instance east = start(jobs, "east");
		Instance west = start(jobs, "west");
		east.pause("sync");
		this.deployment.runTo("08:00:30");
		west.pause("sync");
		west.resume("sync");
		east.stop();
		west.stop();
		start(jobs, "east");
		start(jobs, "west");
		this.deployment.runTo("08:01:30");
		assertThat(this.deployment.executions("east")).isEmpty();
		assertThat(this.deployment.dueTimes("west")).containsExactly(at("08:00:20"), at("08:01:20"));
	}

	@Test
	void regionsRestoreTheirOwnCommandsAndThenLeaveTheSharedValuesAlone() {
		start(Named.class, "east").pause("sync");
		start(Named.class, "west").resume("sync");
		this.deployment.store().crash(seconds(2));
		this.deployment.runTo("08:01:30");
		List<Operation> sent = new ArrayList<>();
		this.deployment.store().observe((instance, operation) -> sent.add(operation));
		assertThat(start(Named.class, "east").status("sync").paused()).isNotNull();
		this.deployment.runTo("08:01:35");
		sent.clear();
		this.deployment.runTo("08:02:10");
		assertThat(sent).isNotEmpty().noneMatch(Operation.SaveValue.class::isInstance);
		assertThat(this.deployment.executions()).extracting(Execution::what).containsOnly("west");
	}

	@Test
	void pauseOfAnEarlierVersionEndsInAllRegionsThatItHasStopped() {
		Instance east = start(Locked.class, "east");
		Instance west = start(Locked.class, "west");
		String method = east.status("sync").name();
		String text = new JobPause(at("08:00"), null, "old").text();
		east.run(() -> JobStore.of(east.bean(QuorumLockManager.class).engine().coordination())
			.locked(List.of(method),
					(leases) -> leases.apply(method)
						.checkpoint("pause")
						.saveAsync(text, minutes(60))
						.toCompletableFuture())
			.join());
		this.deployment.runTo("08:00:30");
		assertThat(west.status("sync").paused()).isNotNull();
		east.resume("sync");
		this.deployment.runTo("08:00:40");
		assertThat(this.deployment.executions()).extracting(Execution::what).containsExactlyInAnyOrder("east", "west");
	}

	private Instance start(Class<?> jobs, String region) {
		return this.deployment.start(jobs, "region=" + region);
	}

	abstract static class Regional extends JobBean {

		@Value("${region}")
		String region;

	}

	static class Locked extends Regional {

		@Scheduled(cron = "20 * * * * *")
		@DistributedLock("sync-${region}")
		void sync() {
			this.work.perform(this.region);
		}

	}

	static class Named extends Regional {

		@Scheduled(cron = "20 * * * * *")
		@JobName("sync")
		@DistributedLock("sync-${region}")
		void sync() {
			this.work.perform(this.region);
		}

	}

	static class Global extends Regional {

		@Scheduled(cron = "20 * * * * *")
		@DistributedLock(name = "sync-${region}", scope = LockScope.GLOBAL)
		void sync() {
			this.work.perform(this.region);
		}

	}

	static class OfLeader extends Regional {

		@Scheduled(cron = "20 * * * * *")
		@LeaderOnly("sync-${region}")
		void sync() {
			this.work.perform(this.region);
		}

	}

}
