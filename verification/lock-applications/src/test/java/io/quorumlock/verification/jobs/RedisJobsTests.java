package io.quorumlock.verification.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.actuate.LockAuditAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockMetricsAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for jobs on a real Redis, with real threads and timers. What does not depend on
 * those is tested in virtual time, in the package {@code simulation}.
 */
class RedisJobsTests {

	private final RedisServer redis = RedisServer.shared();

	private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

	private final Runs runs = new Runs();

	@AfterEach
	void close() {
		this.instances.forEach(ConfigurableApplicationContext::close);
		this.redis.close();
	}

	@Test
	void pauseWarnsOfTheStoreAndIsAuditedAndMeasuredEverywhere() {
		ApplicationContext instance = start(Observed.class, "lock.audit.type=memory");
		ApplicationContext other = start(Observed.class);
		TimeGauge paused = other.getBean(MeterRegistry.class).get("lock.job.paused").timeGauge();
		Instant until = Instant.parse("2200-01-01T00:00:00Z");
		assertThat(instance.getBean(Jobs.class).pause("sync", until)).singleElement()
			.asString()
			.endsWith("may lose the pause in a restart, as appendonly is off");
		Await.until("the meter shows it", () -> status(other).paused() != null && paused.value() > 0);
		instance.getBean(Jobs.class).resume("sync");
		Await.until("the meter is back", () -> status(other).paused() == null && paused.value() == 0);
		AuditEventRepository audit = instance.getBean(AuditEventRepository.class);
		Await.until("both are audited", () -> !audit.find(null, null, "JOB_RESUMED").isEmpty());
		assertThat(audit.find(null, null, "JOB_PAUSED").get(0).getData()).containsEntry("job", status(instance).name())
			.containsEntry("until", until.toString());
	}

	@Test
	void eachItemRunsOnceForAllInstances() {
		this.runs.items = IntStream.range(0, 30).mapToObj(Integer::toString).toList();
		ApplicationContext one = start(Tenants.class);
		ApplicationContext other = start(Tenants.class);
		one.getBean(Jobs.class).run("sync");
		Instant due = awaitSuccess(other, 1).dueAt();
		assertThat(this.runs.items)
			.allSatisfy((item) -> assertThat(this.runs.of(item)).extracting(ScheduledRun::dueAt).containsExactly(due));
	}

	@Test
	@RealTime
	void eachScheduledTimeBelongsToOneRun() {
		for (int i = 0; i < 3; i++) {
			start(EverySecond.class);
		}
		int wanted = this.runs.of("run").size() + 3;
		Await.until("it has run on", () -> this.runs.of("run"), (seen) -> seen.size() >= wanted);
		List<ScheduledRun> all = List.copyOf(this.runs.of("run"));
		for (int i = 1; i < all.size(); i++) {
			// A run that is late stands for all times since the run before it
			assertThat(all.get(i).missedSince().orElse(all.get(i).dueAt())).as("run %d of %s", i, all)
				.isEqualTo(all.get(i - 1).dueAt().plusSeconds(1));
		}
	}

	/**
	 * Prints the costs. With {@code -Dload} it takes enough samples for them to mean
	 * something.
	 */
	@Test
	@RealTime
	void costOfAnItemBesideThatOfALock() {
		boolean measured = System.getProperty("load") != null;
		int items = measured ? 1000 : 20;
		int rounds = measured ? 10 : 1;
		this.runs.items = IntStream.range(0, items).mapToObj(Integer::toString).toList();
		ApplicationContext instance = start(Tenants.class);
		for (int round = 1; round <= rounds; round++) {
			long begun = System.nanoTime();
			instance.getBean(Tenants.class).sync();
			long locks = System.nanoTime() - begun;
			instance.getBean(Jobs.class).run("sync");
			Duration all = awaitSuccess(instance, round).duration();
			System.out.printf("Item: %d us, plain lock: %d us%n", all.toNanos() / items / 1000, locks / items / 1000);
		}
		assertThat(this.runs.items).allSatisfy((item) -> assertThat(this.runs.of(item)).hasSize(2 * rounds));
	}

	private ApplicationContext start(Class<?> jobs, String... properties) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("lock.nodes=" + this.redis.uri(), "lock.namespace=shop",
					"lock.instance-id=pod-" + this.instances.size())
			.and(properties)
			.applyTo(context);
		new Unhurried().initialize(context);
		context.getBeanFactory().registerSingleton("runs", this.runs);
		context.register(Application.class, jobs);
		context.refresh();
		this.instances.add(context);
		context.publishEvent(new ApplicationReadyEvent(new SpringApplication(), new String[0], context, Duration.ZERO));
		return context;
	}

	private static JobStatus status(ApplicationContext instance) {
		return instance.getBean(JobCoordinator.class).readStatus("sync").join();
	}

	private static HistoryEntry awaitSuccess(ApplicationContext instance, int round) {
		Await.until("round " + round + " has succeeded", () -> {
			List<HistoryEntry> rounds = status(instance).runs();
			return rounds.size() == round && rounds.get(0).outcome() == HistoryEntry.Outcome.SUCCEEDED;
		});
		return status(instance).runs().get(0);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@ImportAutoConfiguration({ AopAutoConfiguration.class, LockAutoConfiguration.class,
			RedisLockAutoConfiguration.class })
	static class Application {

	}

	@Import({ Tenants.class, SimpleMeterRegistry.class })
	@ImportAutoConfiguration({ LockAuditAutoConfiguration.class, LockMetricsAutoConfiguration.class })
	static class Observed {

	}

	/** What has run on any instance. */
	static final class Runs {

		private final Map<String, List<ScheduledRun>> all = new ConcurrentHashMap<>();

		private volatile List<String> items = List.of();

		List<ScheduledRun> of(String work) {
			return this.all.computeIfAbsent(work, (first) -> new CopyOnWriteArrayList<>());
		}

	}

	/** Is not due while a test runs. */
	record Tenants(Jobs jobs, Runs runs) {

		@Scheduled(initialDelayString = "1d", fixedDelayString = "1d")
		void sync() {
			this.jobs.forEach("sync", this.runs.items, 1, (item) -> this.runs.of(item).add(ScheduledRun.current()));
		}

	}

	static class EverySecond {

		@Autowired
		private Runs runs;

		@Scheduled(cron = "* * * * * *")
		@DistributedLock("every-second")
		void run() {
			this.runs.of("run").add(ScheduledRun.current());
		}

	}

}
