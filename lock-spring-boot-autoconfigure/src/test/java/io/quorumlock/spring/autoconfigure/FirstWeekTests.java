package io.quorumlock.spring.autoconfigure;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.lock.advice.LockInspection;
import io.quorumlock.spring.method.AnnotatedMethodScanner;
import io.quorumlock.spring.method.InvalidAnnotationException;
import io.quorumlock.spring.schedule.item.CoordinatedJobs;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What people write in their first week, in a small application.
 */
class FirstWeekTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, DataSourceAutoConfiguration.class,
				JdbcLockAutoConfiguration.class, RedisLockAutoConfiguration.class, LockAutoConfiguration.class))
		.withInitializer(new Unhurried());

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			lock.lease-time=30 s               | Write '30s': a whole number and one unit
			lock.leader.min-tenure=0.5m        | Write '30s'
			lock.locks.report.wait-time=1m30s  | Write '90s'
			lock.wait-time=1.5 seconds         | Write '1500ms'
			lock.wait-time=soon                | Write a duration such as '30s'
			lock.nodes=localhost               | is 'localhost', but the scheme must be
			lock.nodes=localhost:6379          | Write 'redis://localhost:6379'
			lock.nodes=datasource,             | the list has an empty entry. Remove the comma
			lock.policy.names=orders,          | Remove the comma
			""")
	void propertyIsRefusedWithWhatToWrite(String property, String text) {
		this.runner.withPropertyValues(property)
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining(text));
	}

	@Test
	void annotationIsRefusedWithWhatToWrite() {
		this.runner.withBean(Mistaken.class)
			.run((context) -> assertThat(context).getFailure()
				.isInstanceOf(InvalidAnnotationException.class)
				.hasMessageContainingAll("Write '90s'", "no argument is named 'oder'", "#order")
				.hasMessageNotContaining("leave 'key' out"));
	}

	@Test
	void shortestHoldMayBeZero() {
		this.runner.withBean(Jobs.class).run((context) -> assertThat(context.getBean(Jobs.class).extend()).isTrue());
	}

	@Test
	void scheduleOnAnInterfaceIsNoneAsForSpring() {
		this.runner.withBean(Jobs.class)
			.run((context) -> assertThat(context.getBean(JobCoordinator.class).status()).extracting(JobStatus::name)
				.singleElement()
				.asString()
				.endsWith(".yearly"));
	}

	@Test
	void callOnThisIsWarnedOfAtTheStart() {
		try (Warnings warnings = new Warnings(AnnotatedMethodScanner.class)) {
			this.runner.withBean(Careless.class)
				.run((context) -> Await.until("it warns", () -> warnings.messages().toString(),
						(seen) -> seen.contains("Careless.all() calls one() on 'this'")));
		}
	}

	@Test
	void lazyResultIsWarnedOfAtTheStart() {
		try (Warnings warnings = new Warnings(LockInspection.class)) {
			this.runner.withBean(Careless.class)
				.run((context) -> assertThat(warnings.messages()).singleElement()
					.asString()
					.contains("lazy() returns a Stream, which is evaluated only after the lock has been released"));
		}
	}

	@Test
	void stoppedApplicationNeitherRunsJobsNorLeadsUntilItStartsAgain() {
		this.runner.withBean(Jobs.class)
			.withPropertyValues("lock.leader.cooldown=0s", "lock.leader.retry-interval=50ms")
			.run((context) -> {
				JobCoordinator runs = context.getBean(JobCoordinator.class);
				Semaphore calls = context.getBean(Jobs.class).calls();
				Leadership role = context.getBean(LeaderElection.class).campaign("head");
				Await.until("it leads", role::isLeader);
				context.stop();
				context.getBean(CoordinatedJobs.class).run(runs.status().get(0).name());
				DueTimers.await(context);
				Await.until("it leads no more", () -> !role.isLeader());
				assertThat(calls.availablePermits()).isZero();
				context.start();
				calls.acquire();
				Await.until("it leads again", role::isLeader);
			});
	}

	interface Nightly {

		@Scheduled(cron = "@daily")
		void nightly();

	}

	static class Jobs implements Nightly {

		private final Semaphore calls = new Semaphore(0);

		@Override
		@DistributedLock("nightly")
		public void nightly() {
		}

		@Scheduled(cron = "@yearly")
		@DistributedLock("yearly")
		void yearly() {
			this.calls.release();
		}

		@DistributedLock(name = "long", minHold = "0s")
		boolean extend() {
			return Lease.current().extend(Duration.ofMinutes(1), Duration.ZERO);
		}

		Semaphore calls() {
			return this.calls;
		}

	}

	static class Careless {

		void all() {
			one();
		}

		@DistributedLock("lazy")
		Stream<String> lazy() {
			return Stream.of("later");
		}

		@DistributedLock("one")
		void one() {
		}

	}

	static class Mistaken {

		@DistributedLock(name = "orders", key = "#oder", waitTime = "1m30s")
		void misspelled(String order) {
		}

	}

}
