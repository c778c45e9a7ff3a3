package io.quorumlock.shedlock;

import java.util.Map;
import java.util.stream.Collectors;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a method with both annotations is known to run beside old instances, whose
 * runs must not be caught up. The deep run follows a whole migration, in the package
 * {@code com.example.migrating.rollout}.
 */
class SecondAttemptTests {

	@Test
	void jobWithBothAnnotationsIsBesideShedLock() {
		try (RedisServer server = RedisServer.shared()) {
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, RedisLockAutoConfiguration.class))
				.withPropertyValues(TestTimeouts.properties())
				.withPropertyValues("lock.nodes=" + server.uri())
				.withBean(Jobs.class)
				.run((context) -> assertThat(describe(context.getBean(JobCoordinator.class)))
					.isEqualTo(Map.of("both", "true RUN", "leader", "true RUN", "migrated", "false RUN")));
		}
	}

	private static Map<String, String> describe(JobCoordinator coordinator) {
		return coordinator.registry()
			.all()
			.stream()
			.map((poller) -> poller.job().definition())
			.collect(Collectors.toMap((job) -> job.method().replaceAll(".*\\.", ""),
					(job) -> job.isBesideShedLock() + " " + job.onMissed()));
	}

	static class Jobs {

		@Scheduled(cron = "0 0 3 * * *")
		@SchedulerLock(name = "both")
		@DistributedLock("both")
		public void both() {
		}

		@Scheduled(cron = "0 0 3 * * *")
		@SchedulerLock(name = "leader")
		@LeaderOnly("leader")
		public void leader() {
		}

		@Scheduled(cron = "0 0 3 * * *")
		@DistributedLock("migrated")
		public void migrated() {
		}

	}

}
