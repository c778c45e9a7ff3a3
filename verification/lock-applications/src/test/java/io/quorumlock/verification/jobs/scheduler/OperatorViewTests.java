package io.quorumlock.verification.jobs.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.job.JobName;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.spring.schedule.stored.ItemProgress;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.testkit.Await;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Timers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what the meters and the status tell an operator about real jobs. */
class OperatorViewTests {

	private final Deployment deployment = new Deployment();

	private final MeterRegistry meters = new SimpleMeterRegistry();

	private final SettableTime time = new SettableTime();

	@AfterEach
	void stop() {
		this.deployment.close();
	}

	@Test
	void runsAreCountedByOutcomeAndAFailureLastsUntilARunSucceeds() {
		Instance instance = start(Invoices.class, new Probe());
		assertThat(runs("invoices", "failed")).isZero();
		assertThat(seconds("lock.job.success.age")).isNaN();
		instance.jobs().run("invoices");
		Await.until("the failure is counted", () -> runs("invoices", "failed") == 1 && failures() == 1);
		JobStatus status = instance.status("invoices");
		assertThat(status.state()).isEqualTo(JobStatus.State.FAILED);
		assertThat(status.zone()).isEqualTo("Europe/Berlin");
		assertThat(status.schedule()).contains("0 0 1 29 2 *");
		assertThat(status.runs().get(0).error()).contains("The disk is full");
		instance.jobs().run("invoices");
		Await.until("the success is counted", () -> runs("invoices", "succeeded") == 1 && failures() == 0);
		assertThat(seconds("lock.job.success.age")).isNotNaN();
		assertThat(runs("invoices", "failed")).isOne();
	}

	@Test
	void jobThatGetsNoThreadIsOverdueUnlessItIsPaused() {
		Instance instance = start(Invoices.class, new Probe("hanging"), Hanging.class);
		instance.probe().await("hanging", 1);
		JobStatus waiting = instance.status("invoices");
		assertThat(waiting.state()).isEqualTo(JobStatus.State.WAITING);
		assertThat(seconds("lock.job.overdue")).isZero();
		this.time.ahead = Duration.between(this.time.now(), waiting.next().plusSeconds(120));
		assertThat(seconds("lock.job.overdue")).isGreaterThanOrEqualTo(119);
		assertThat(instance.status("invoices").state()).isEqualTo(JobStatus.State.OVERDUE);
		assertThat(seconds("lock.job.paused")).isZero();
		// The store grants no lock to an instance whose clock is that far ahead
		Duration late = this.time.ahead;
		this.time.ahead = Duration.ZERO;
		instance.jobs().pause("invoices", null);
		this.time.ahead = late;
		assertThat(seconds("lock.job.overdue")).isZero();
		assertThat(seconds("lock.job.paused")).isGreaterThanOrEqualTo(119);
	}

	@Test
	void anotherInstanceSeesTheItemsThatAreDoneRunningAndFailed() {
		Instance worker = start(Tenants.class, new Probe("slow"));
		worker.probe().await("slow", 1);
		Instance observer = this.deployment.start(Tenants.class, new Probe(), "test.delay=1d");
		Await.sparinglyUntil("the other items have ended", () -> {
			ItemProgress items = observer.status("tenants").items();
			return items != null && items.done() == 1 && items.failed() == 1 && items.running() == 1;
		});
		ItemProgress items = observer.status("tenants").items();
		assertThat(items.total()).isEqualTo(3);
		assertThat(items.failures())
			.containsExactly(new ItemProgress.Failure("sync/broken", "IllegalStateException: No contract"));
		assertThat(items.oldestRunning()).extracting("item", "instance").containsExactly("sync/slow", "pod-0");
		worker.probe().unblock();
		Await.until("the round is counted", () -> runs("tenants", "failed"), (seen) -> seen == 1);
		observer.awaitHistory("tenants", Outcome.FAILED);
	}

	@Test
	void skippedTimesAreCountedByTheNextRun() {
		Instance instance = start(News.class, new Probe());
		Await.until("it has run", () -> runs("news", "succeeded"), (seen) -> seen > 0);
		instance.jobs().pause("news", null);
		Instant later = this.time.now().plusMillis(200);
		Await.until("it has missed some times", () -> this.time.now().isAfter(later));
		instance.jobs().resume("news");
		Await.until("they are counted", () -> runs("news", "skipped"), (seen) -> seen > 0);
	}

	@Test
	void jobThatIsRegisteredInCodeGetsMetersAtItsFirstCall() {
		Instance instance = start(Cleanup.class, new Probe());
		instance.probe().await("cleanup", 1);
		String job = Cleanup.class.getName().replace('$', '_') + ".run";
		assertThat(this.meters.get("lock.job.overdue").tag("job", job).timeGauge().value()).isZero();
		Await.until("the run is counted", () -> runs(job, "succeeded"), (seen) -> seen == 1);
	}

	private Instance start(Class<?> jobs, Probe probe, Class<?>... others) {
		return this.deployment.start(Setup.BOOT, (context) -> {
			context.registerBean(MeterRegistry.class, () -> this.meters);
			context.registerBean(TimeSource.class, () -> this.time);
			context.register(jobs);
			List.of(others).forEach(context::register);
		}, probe);
	}

	private long runs(String job, String outcome) {
		return this.meters.get("lock.job.runs").tags("job", job, "outcome", outcome).timer().count();
	}

	private double failures() {
		return this.meters.get("lock.job.failures").tag("job", "invoices").gauge().value();
	}

	private double seconds(String gauge) {
		return this.meters.get(gauge).tag("job", "invoices").timeGauge().value(TimeUnit.SECONDS);
	}

	/** Real time, with a wall clock that a test can set ahead. */
	private static final class SettableTime implements TimeSource {

		private final TimeSource real = new SystemTimeSource(false);

		private volatile Duration ahead = Duration.ZERO;

		@Override
		public long nanos() {
			return this.real.nanos();
		}

		@Override
		public long wallMicros() {
			return this.real.wallMicros() + TimeUnit.MICROSECONDS.convert(this.ahead);
		}

		@Override
		public Entropy entropy() {
			return this.real.entropy();
		}

		@Override
		public Timers.Timer schedule(Duration delay, Runnable task) {
			return this.real.schedule(delay, task);
		}

		@Override
		public void start(String prefix, Runnable task) {
			this.real.start(prefix, task);
		}

	}

	static class Invoices {

		private volatile boolean hasFailed;

		@Scheduled(cron = "0 0 1 29 2 *", zone = "Europe/Berlin")
		@DistributedLock("billing")
		@JobName("invoices")
		public void send() {
			if (!this.hasFailed) {
				this.hasFailed = true;
				throw new IllegalStateException("Could not send", new IllegalStateException("The disk is full"));
			}
		}

	}

	static class News {

		@Scheduled(fixedRate = 50)
		@DistributedLock(name = "news", onMissed = OnMissed.SKIP)
		@JobName("news")
		public void send() {
		}

	}

	/** Occupies the scheduler's only thread. */
	static class Hanging {

		private final Probe probe;

		Hanging(Probe probe) {
			this.probe = probe;
		}

		@Scheduled(initialDelay = 0)
		void hang() {
			this.probe.work("hanging");
		}

	}

	static class Tenants {

		private final Probe probe;

		private final Jobs jobs;

		Tenants(Probe probe, Jobs jobs) {
			this.probe = probe;
			this.jobs = jobs;
		}

		@Scheduled(fixedRateString = "1h", initialDelayString = "${test.delay:0s}")
		@JobName("tenants")
		public void sync() {
			this.jobs.forEach("sync", List.of("quick", "broken", "slow"), (tenant) -> {
				this.probe.work(tenant);
				if (tenant.equals("broken")) {
					throw new IllegalStateException("No contract");
				}
			});
		}

	}

	static class Cleanup {

		private final Probe probe;

		Cleanup(Probe probe) {
			this.probe = probe;
		}

		@DistributedLock("cleanup")
		public void run() {
			this.probe.work("cleanup");
		}

		@Bean
		static SchedulingConfigurer cleanupTask(Cleanup cleanup) {
			return (registrar) -> registrar.addFixedRateTask(cleanup::run, Duration.ofHours(1));
		}

	}

}
