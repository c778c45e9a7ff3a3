package io.quorumlock.shedlock;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.shedlock.autoconfigure.ShedLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.RedisQuorum;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for scheduled methods with ShedLock's annotation, of several instances on real
 * Redis servers.
 */
@Timeout(60)
@Tag("slow")
class SchedulerLockOnceTests {

	/** All instances run in this process. */
	private static final BlockingQueue<Long> CALLS = new LinkedBlockingQueue<>();

	private final RedisQuorum quorum = RedisQuorum.start(3);

	private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

	@AfterEach
	void close() {
		this.instances.forEach(ConfigurableApplicationContext::close);
		this.quorum.close();
		CALLS.clear();
	}

	@Test
	void methodRunsOnceEachTimeItIsDue() throws Exception {
		for (int i = 0; i < 3; i++) {
			start(EverySecond.class);
		}
		Map<Long, Integer> seconds = new TreeMap<>();
		for (int i = 0; i < 6; i++) {
			long due = nextCall();
			assertThat(due % 1000).as("milliseconds of the due time").isZero();
			seconds.merge(due / 1000, 1, Integer::sum);
		}
		long first = seconds.keySet().iterator().next();
		assertThat(seconds).containsOnlyKeys(first, first + 1, first + 2, first + 3, first + 4, first + 5);
	}

	@Test
	void hourlyMethodDoesNotRunAgainOnNewInstances() throws Exception {
		ConfigurableApplicationContext first = start(Hourly.class);
		nextCall();
		start(Hourly.class);
		first.close();
		start(Hourly.class);
		assertThat(CALLS.poll(2, TimeUnit.SECONDS)).isNull();
	}

	@Test
	void runOfAnInstanceThatLosesItsLeaseIsRepeatedByAnother() throws Exception {
		Lasting.mayEnd = new CountDownLatch(1);
		ConfigurableApplicationContext first = start(Lasting.class);
		nextCall();
		start(Lasting.class);
		assertThat(CALLS.poll(1, TimeUnit.SECONDS)).isNull();
		// As if the instance had died
		first.getBean(QuorumLockManager.class).close(Duration.ZERO);
		nextCall();
		Lasting.mayEnd.countDown();
	}

	@Test
	void otherCodeTakesTheLockWheneverItIsFree() throws Exception {
		start(Hourly.class);
		nextCall();
		start(Hourly.class, OtherCode.class);
		nextCall();
	}

	@Test
	void methodThatAlsoHasTheAnnotationOfThisLibraryRuns() throws Exception {
		start(BothLocks.class);
		nextCall();
	}

	private static long nextCall() throws InterruptedException {
		Long time = CALLS.poll(20, TimeUnit.SECONDS);
		assertThat(time).as("a call within 20 seconds").isNotNull();
		return time;
	}

	private ConfigurableApplicationContext start(Class<?>... jobs) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class).sources(jobs)
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.run("--lock.nodes=" + this.quorum.nodes(), "--lock.lease-time=3s", "--lock.restart-guard=3s");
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
			CALLS.add(ScheduledRun.current().dueAt().toEpochMilli());
		}

	}

	static class Hourly {

		@Scheduled(fixedRate = 1, timeUnit = TimeUnit.HOURS)
		@SchedulerLock(name = "hourly")
		public void run() {
			CALLS.add(System.currentTimeMillis());
		}

	}

	static class Lasting {

		static volatile CountDownLatch mayEnd;

		@Scheduled(fixedRate = 1, timeUnit = TimeUnit.HOURS)
		@SchedulerLock(name = "lasting", lockAtMostFor = "500ms")
		public void run() throws InterruptedException {
			CALLS.add(System.currentTimeMillis());
			mayEnd.await(20, TimeUnit.SECONDS);
		}

	}

	static class BothLocks {

		@Scheduled(fixedRate = 1, timeUnit = TimeUnit.HOURS)
		@SchedulerLock(name = "both")
		@DistributedLock("both")
		public void run() {
			CALLS.add(System.currentTimeMillis());
		}

	}

	/** A scheduled method that also takes the lock of another one. */
	static class OtherCode {

		private final LockProvider locks;

		OtherCode(LockProvider locks) {
			this.locks = locks;
		}

		@Scheduled(fixedDelay = 100)
		@SchedulerLock(name = "other")
		public void run() {
			new DefaultLockingTaskExecutor(this.locks).executeWithLock(
					(Runnable) () -> CALLS.add(System.currentTimeMillis()),
					new LockConfiguration(Instant.now(), "hourly", Duration.ofMinutes(1), Duration.ZERO));
		}

	}

}
