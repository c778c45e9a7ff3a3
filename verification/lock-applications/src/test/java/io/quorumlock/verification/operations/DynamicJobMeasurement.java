package io.quorumlock.verification.operations;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.LockManager;
import io.quorumlock.job.Jobs;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockMetricsAutoConfiguration;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.support.CronTrigger;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Prints what many jobs of {@code Jobs.schedule} cost three instances in one JVM, while
 * one of them takes 100 other locks a second: the start, the memory, the idle traffic,
 * and a time at which all jobs are due.
 */
@RealTime
@OpenEnded
class DynamicJobMeasurement {

	private static final List<String> STORES = option("stores", "postgresql,redis");

	private static final List<String> JOBS = option("jobs", "1000,10000");

	private static final int INSTANCES = 3;

	private static final Duration QUIET = Duration.ofSeconds(3);

	private final List<AnnotationConfigApplicationContext> instances = new ArrayList<>();

	private final Map<Integer, AtomicInteger> runs = new ConcurrentHashMap<>();

	@Test
	void measure() throws InterruptedException {
		for (String product : STORES) {
			for (String jobs : JOBS) {
				try (FilledStore store = FilledStore.start(product)) {
					IntStream.range(0, INSTANCES).forEach((number) -> this.instances.add(start(store)));
					try (NewKeys locks = new NewKeys(this.instances.get(0).getBean(LockManager.class))) {
						measure(product + ", " + jobs + " jobs", Integer.parseInt(jobs), locks);
					}
					finally {
						this.instances.forEach(AnnotationConfigApplicationContext::close);
						this.instances.clear();
						this.runs.clear();
					}
				}
			}
		}
	}

	private void measure(String title, int jobs, NewKeys locks) throws InterruptedException {
		TimeUnit.SECONDS.sleep(5);
		long heap = usedHeap();
		// Leaves out the call that the garbage collection has delayed
		TimeUnit.SECONDS.sleep(1);
		locks.takeSummary();
		TimeUnit.SECONDS.sleep(10);
		System.out.printf("%s: before: %s%n", title, locks.takeSummary());

		long began = System.nanoTime();
		schedule(jobs, "0 0 1 29 2 *");
		long scheduled = millisSince(began) / INSTANCES;
		long registered = millisUntilQuiet(began);
		System.out.printf("%s: start: %d ms on the caller's thread of each instance, registered after %d ms; %s%n",
				title, scheduled, registered, locks.takeSummary());

		long batches = batches();
		// The default covers one idle poll of each job
		int seconds = Integer.getInteger("seconds", 15 * ((jobs + 249) / 250));
		TimeUnit.SECONDS.sleep(seconds);
		System.out.printf("%s: idle: %.2f round trips a second on each instance; %s%n", title,
				(batches() - batches) / (double) seconds, locks.takeSummary());

		ZonedDateTime due = Ticker.system()
			.now()
			.atZone(ZoneOffset.UTC)
			.plusSeconds(5 + 2 * registered / 1000)
			.withNano(0);
		schedule(jobs, "%d %d %d * * *".formatted(due.getSecond(), due.getMinute(), due.getHour()));
		TimeUnit.MILLISECONDS.sleep(Duration.between(Ticker.system().now(), due.toInstant()).toMillis());
		locks.takeSummary();
		began = System.nanoTime();
		Await.until("all jobs have run", this.runs::size, (seen) -> seen == jobs);
		System.out.printf("%s: all due at once: done after %d ms; %s%n", title, millisSince(began),
				locks.takeSummary());
		millisUntilQuiet(began);

		MeterRegistry meters = this.instances.get(1).getBean(MeterRegistry.class);
		began = System.nanoTime();
		meters.getMeters().forEach((meter) -> meter.measure().forEach(Measurement::getValue));
		System.out.printf("%s: %d meters are read in %d ms; %d bytes for each job and instance%n", title,
				meters.getMeters().size(), millisSince(began), (usedHeap() - heap) / INSTANCES / jobs);
		assertThat(this.runs.values()).allMatch((count) -> count.get() == 1);
	}

	private void schedule(int jobs, String cron) {
		for (AnnotationConfigApplicationContext instance : this.instances) {
			Jobs bean = instance.getBean(Jobs.class);
			IntStream.range(0, jobs)
				.forEach((key) -> bean.schedule("billing", key, new CronTrigger(cron, ZoneOffset.UTC),
						() -> this.runs.computeIfAbsent(key, (first) -> new AtomicInteger()).incrementAndGet()));
		}
	}

	/** Waits until the jobs have left the store alone for a while. */
	private long millisUntilQuiet(long began) throws InterruptedException {
		long batches = batches();
		long busyUntil = millisSince(began);
		while (millisSince(began) - busyUntil < QUIET.toMillis()) {
			TimeUnit.MILLISECONDS.sleep(100);
			busyUntil = (batches() != batches) ? millisSince(began) : busyUntil;
			batches = batches();
		}
		return busyUntil;
	}

	/** Counts the round trips of an instance that takes no other locks. */
	private long batches() {
		return this.instances.get(1).getBean(QuorumLockManager.class).engine().monitor().nodes().get(0).answered();
	}

	private static AnnotationConfigApplicationContext start(FilledStore store) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues.of("lock.namespace=" + FilledStore.NAMESPACE).applyTo(context);
		context.registerBean(QuorumLockManager.class, store::connect);
		context.registerBean(MeterRegistry.class, () -> new SimpleMeterRegistry());
		context.register(Application.class);
		context.refresh();
		context.publishEvent(new ApplicationReadyEvent(new SpringApplication(), new String[0], context, Duration.ZERO));
		return context;
	}

	private static long usedHeap() {
		MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
		memory.gc();
		return memory.getHeapMemoryUsage().getUsed();
	}

	private static long millisSince(long start) {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
	}

	private static List<String> option(String name, String usual) {
		return List.of(System.getProperty(name, usual).split(",", -1));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@ImportAutoConfiguration({ AopAutoConfiguration.class, TaskSchedulingAutoConfiguration.class,
			LockAutoConfiguration.class, LockMetricsAutoConfiguration.class })
	static class Application {

	}

}
