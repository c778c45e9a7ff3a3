package io.quorumlock.shedlock;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.shedlock.autoconfigure.ShedLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for scheduled methods with ShedLock's annotation, of several instances on a real
 * Redis server.
 */
@Tag("gate")
class SchedulerLockOnceTests {

	/** The scheduled times of the calls of all instances, which run in this process. */
	private static final BlockingQueue<Instant> CALLS = new LinkedBlockingQueue<>();

	private final RedisQuorum quorum = RedisQuorum.shared(1);

	private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

	@AfterEach
	void close() {
		Lasting.mayEnd.countDown();
		this.instances.forEach(ConfigurableApplicationContext::close);
		this.quorum.close();
		CALLS.clear();
	}

	/** A stall of the machine may merge runs, but must never repeat one. */
	@Test
	@RealTime
	void methodRunsOnceEachTimeItIsDue() throws Exception {
		for (int i = 0; i < 3; i++) {
			start(EverySecond.class);
		}
		List<Instant> whileStarting = new ArrayList<>();
		CALLS.drainTo(whileStarting);
		Instant last = CALLS.take();
		assertThat(whileStarting).doesNotHaveDuplicates().doesNotContain(last);
		for (int inARow = 1; inARow < 6;) {
			Instant due = CALLS.take();
			assertThat(due.toEpochMilli() % 1000).as("fraction of the scheduled second").isZero();
			assertThat(due).isAfter(last);
			inARow = due.equals(last.plusSeconds(1)) ? inARow + 1 : 1;
			last = due;
		}
	}

	@Test
	void hourlyMethodDoesNotRunAgainOnNewInstances() throws Exception {
		ConfigurableApplicationContext first = start(Hourly.class);
		CALLS.take();
		awaitRelease(first, "hourly");
		awaitDecision(start(Hourly.class));
		assertThat(CALLS).as("calls beside the first instance").isEmpty();
		first.close();
		awaitDecision(start(Hourly.class));
		assertThat(CALLS).as("calls after the first instance").isEmpty();
	}

	/**
	 * Waits until an instance has run the hourly method or skipped it. It reads the last
	 * run under the lock, and releases the lock after either.
	 */
	private static void awaitDecision(ConfigurableApplicationContext instance) throws InterruptedException {
		Await.until("the instance has read the last run",
				() -> instance.getBean(JobCoordinator.class).status().get(0).last() != null);
		awaitRelease(instance, "hourly");
	}

	private static void awaitRelease(ConfigurableApplicationContext instance, String lock) throws InterruptedException {
		instance.getBean(LockManager.class).acquire(LeaseRequest.of(QuorumLockProvider.lockName(lock))).close();
	}

	/** Starting another instance takes far longer than the limit of the annotation. */
	@Test
	void runKeepsItsLockBeyondLockAtMostFor() throws Exception {
		Lasting.mayEnd = new CountDownLatch(1);
		ConfigurableApplicationContext first = start(Lasting.class);
		CALLS.take();
		LockManager second = start(Lasting.class).getBean(LockManager.class);
		// The first instance has run its timers that are due once it answers
		Voters.awaitAll(first.getBean(LockManager.class));
		assertThat(second.tryAcquire(LeaseRequest.of(QuorumLockProvider.lockName("lasting")))).isEmpty();
		assertThat(CALLS).isEmpty();
	}

	@Test
	@RealTime
	void runOfAnInstanceThatLosesItsLeaseIsRepeatedByAnother() throws Exception {
		Lasting.mayEnd = new CountDownLatch(1);
		ConfigurableApplicationContext first = start(List.of("--lock.lease-time=3s", "--lock.node-timeout=400ms"),
				Lasting.class);
		CALLS.take();
		Lasting second = start(Lasting.class).getBean(Lasting.class);
		// As if the instance had died
		first.getBean(QuorumLockManager.class).close(Duration.ZERO);
		Await.until("the second instance repeats the run", second::hasRun);
	}

	@Test
	void methodBecomesAJobWhenItsCronIsSwitchedOn() throws Exception {
		ConfigurableApplicationContext instance = start(Switched.class);
		TestPropertyValues.of("cron=* * * * * *").applyTo(instance);
		instance.getBean(ScheduledAnnotationBeanPostProcessor.class)
			.postProcessAfterInitialization(instance.getBean(Switched.class), "switched");
		Instant due = CALLS.take();
		assertThat(due.getNano()).as("fraction of the scheduled second").isZero();
		assertThat(instance.getBean(JobCoordinator.class).status("run").schedule()).isEqualTo("cron * * * * * *");
	}

	@Test
	void otherCodeTakesTheLockWheneverItIsFree() throws Exception {
		start(Hourly.class);
		CALLS.take();
		start(Hourly.class, OtherCode.class);
		assertThat(CALLS.take()).isEqualTo(OtherCode.CALL);
	}

	@Test
	void methodThatAlsoHasTheAnnotationOfThisLibraryRuns() throws Exception {
		start(BothLocks.class);
		assertThat(CALLS.take()).isNotNull();
	}

	private ConfigurableApplicationContext start(Class<?>... jobs) {
		return start(List.of(), jobs);
	}

	private ConfigurableApplicationContext start(List<String> arguments, Class<?>... jobs) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class).sources(jobs)
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.properties(TestTimeouts.properties())
			.properties("lock.nodes=" + this.quorum.nodes())
			.run(arguments.toArray(String[]::new));
		this.instances.add(context);
		return context;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@EnableSchedulerLock(defaultLockAtMostFor = "10m")
	@ImportAutoConfiguration({ LockAutoConfiguration.class, RedisLockAutoConfiguration.class,
			ShedLockAutoConfiguration.class })
	static class Application {

	}

	static class EverySecond {

		@Scheduled(cron = "* * * * * *")
		@SchedulerLock(name = "every second", lockAtLeastFor = "1m")
		public void run() {
			CALLS.add(ScheduledRun.current().dueAt());
		}

	}

	static class Switched {

		@Scheduled(cron = "${cron:-}")
		@SchedulerLock(name = "switched")
		public void run() {
			CALLS.add(ScheduledRun.current().dueAt());
		}

	}

	static class Hourly {

		@Scheduled(fixedRate = 1, timeUnit = TimeUnit.HOURS)
		@SchedulerLock(name = "hourly")
		public void run() {
			CALLS.add(ScheduledRun.current().dueAt());
		}

	}

	static class Lasting {

		static volatile CountDownLatch mayEnd = new CountDownLatch(0);

		private volatile boolean hasRun;

		public boolean hasRun() {
			return this.hasRun;
		}

		@Scheduled(fixedRate = 1, timeUnit = TimeUnit.HOURS)
		@SchedulerLock(name = "lasting", lockAtMostFor = "1ms")
		public void run() throws InterruptedException {
			CALLS.add(ScheduledRun.current().dueAt());
			this.hasRun = true;
			mayEnd.await();
		}

	}

	static class BothLocks {

		@Scheduled(fixedRate = 1, timeUnit = TimeUnit.HOURS)
		@SchedulerLock(name = "both")
		@DistributedLock("both")
		public void run() {
			CALLS.add(ScheduledRun.current().dueAt());
		}

	}

	/** A scheduled method that also takes the lock of another one. */
	static class OtherCode {

		/** Stands for a call of this class among the scheduled times. */
		static final Instant CALL = Instant.EPOCH;

		private final LockProvider locks;

		OtherCode(LockProvider locks) {
			this.locks = locks;
		}

		@Scheduled(fixedDelay = 100)
		@SchedulerLock(name = "other")
		public void run() {
			new DefaultLockingTaskExecutor(this.locks).executeWithLock((Runnable) () -> CALLS.add(CALL),
					new LockConfiguration(Instant.EPOCH, "hourly", TestTimeouts.LEASE_TIME, Duration.ZERO));
		}

	}

}
