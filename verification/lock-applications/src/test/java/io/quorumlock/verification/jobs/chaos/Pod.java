package io.quorumlock.verification.jobs.chaos;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockException;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.junit.RealTime;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * The process of an instance with scheduled methods, which reports their runs until its
 * standard input ends.
 */
@RealTime
@Configuration(proxyBeanMethods = false)
@EnableScheduling
@ImportAutoConfiguration({ AopAutoConfiguration.class, TaskSchedulingAutoConfiguration.class,
		LockAutoConfiguration.class, RedisLockAutoConfiguration.class, JdbcLockAutoConfiguration.class })
class Pod {

	static final String READY = "ready";

	static final int PERMITS = 2;

	static final List<String> ITEMS = List.of("a", "b", "c", "d", "e", "f");

	static final Duration LEASE_TIME = Duration.ofSeconds(3);

	/** What is logged must not come between the reports. */
	private static final PrintStream reports = System.out;

	/**
	 * Runs until standard input ends.
	 * @param arguments the name of the pod, and the nodes
	 * @throws IOException if standard input cannot be read
	 */
	public static void main(String[] arguments) throws IOException {
		System.setOut(System.err);
		boolean isDatabase = arguments[1].startsWith("jdbc:");
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Pod.class)
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			// As long as the lease time allows, so that a busy machine adds no faults
			.properties("lock.node-timeout=450ms", "lock.min-node-timeout=450ms")
			.initializers((starting) -> {
				if (isDatabase) {
					starting.getBeanFactory()
						.registerSingleton("dataSource", new DriverManagerDataSource(arguments[1]));
				}
			})
			.run("--lock.instance-id=" + arguments[0], "--lock.nodes=" + (isDatabase ? "datasource" : arguments[1]),
					"--lock.lease-time=" + LEASE_TIME, "--lock.restart-guard=" + LEASE_TIME,
					"--logging.config=classpath:io/quorumlock/verification/jobs/chaos/logback.xml",
					"--spring.docker.compose.enabled=false", "--spring.task.scheduling.pool.size=4")) {
			reports.println(READY);
			while (context.isActive() && System.in.read() >= 0) {
				// Nothing to be told
			}
		}
	}

	@Bean
	Ticks jobs(@Value("${lock.instance-id}") String pod) {
		return new Ticks(pod);
	}

	@Bean
	Periods periods(@Value("${lock.instance-id}") String pod, Jobs jobs, LockManager locks) {
		return new Periods(pod, jobs, locks);
	}

	static class Periods {

		private final String pod;

		private final Jobs jobs;

		private final LockManager locks;

		Periods(String pod, Jobs jobs, LockManager locks) {
			this.pod = pod;
			this.jobs = jobs;
			this.locks = locks;
		}

		@Scheduled(cron = "* * * * * *")
		@DistributedLock("pausable")
		void pausable() {
			run(Period.PAUSABLE, 20);
		}

		@Scheduled(cron = "*/10 * * * * *")
		@DistributedLock("operator")
		void pause() {
			long until = System.currentTimeMillis() + 4000;
			this.jobs.pause("pausable", Instant.ofEpochMilli(until));
			// A timer may be early
			reports
				.println(new Period(Period.PAUSE, this.pod, System.currentTimeMillis() + 10, until, 0, 0, 0).report());
		}

		@Scheduled(cron = "* * * * * *")
		void items() {
			this.jobs.forEach("items", ITEMS, (item) -> run(item, 100));
		}

		@Scheduled(cron = "* * * * * *")
		void callPartner() throws InterruptedException {
			try {
				this.locks.execute(LeaseRequest.of("partner").withPermits(PERMITS).withWaitTime(Duration.ofMillis(200)),
						(lease) -> run(Period.PERMIT, 100));
			}
			catch (LockException ex) {
				// Next time
			}
		}

		private Period run(String work, long millis) {
			ScheduledRun run = ScheduledRun.current();
			long begunAt = System.currentTimeMillis();
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
			long endedAt = System.currentTimeMillis();
			Period period = new Period(work, this.pod, run.missedSince().orElse(run.dueAt()).toEpochMilli(),
					run.dueAt().toEpochMilli(), begunAt, Lease.current().isHeld() ? endedAt : begunAt, endedAt);
			reports.println(period.report());
			return period;
		}

	}

	static class Ticks {

		private static final int STEPS = 5;

		private static final Duration STEP = Duration.ofMillis(10);

		private final String pod;

		Ticks(String pod) {
			this.pod = pod;
		}

		@Scheduled(cron = "* * * * * *")
		@DistributedLock("every-second")
		void everySecond() {
			run(Job.LOCKED_EVERY_SECOND);
		}

		@Scheduled(cron = "*/5 * * * * *")
		@DistributedLock("every-five-seconds")
		void everyFiveSeconds() {
			run(Job.LOCKED_EVERY_FIVE_SECONDS);
		}

		@Scheduled(cron = "* * * * * *")
		@LeaderOnly
		void everySecondOfLeader() {
			run(Job.LED_EVERY_SECOND);
		}

		private void run(Job job) {
			Lease lease = Lease.current();
			ScheduledRun due = ScheduledRun.current();
			JobRun run = new JobRun(job, this.pod, due.missedSince().orElse(due.dueAt()).toEpochMilli(),
					due.dueAt().toEpochMilli(), System.currentTimeMillis(), 0, 0);
			for (int step = 0; step < STEPS; step++) {
				long time = System.currentTimeMillis();
				run = lease.isHeld() ? run.heldAt(time) : run;
				reports.println(run.report());
				LockSupport.parkNanos(STEP.toNanos());
			}
			reports.println(run.endedAt(System.currentTimeMillis()).report());
		}

	}

}
