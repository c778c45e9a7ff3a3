package io.quorumlock.benchmark.operation;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.job.Jobs;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockMetricsAutoConfiguration;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.time.Ticker;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.util.Assert;

/**
 * Measures what many jobs of {@code Jobs.schedule} cost three instances in one JVM, while
 * one of them takes 100 other locks a second.
 */
final class ManyJobs {

	private static final List<Integer> JOBS = List.of(Scale.of(1000), Scale.of(10_000));

	private static final int INSTANCES = 3;

	private static final Duration QUIET = Duration.ofSeconds(3);

	private final List<AnnotationConfigApplicationContext> instances;

	private final Map<Integer, AtomicInteger> runs = new ConcurrentHashMap<>();

	private ManyJobs(Supplier<QuorumLockManager> connect) {
		this.instances = Stream.generate(() -> start(connect)).limit(INSTANCES).toList();
	}

	static Figures measure() throws Exception {
		Figures table = new Figures("Store", "Jobs", "Calls of `schedule` [s]", "All recorded after [s]",
				"All run after [s]", "Heap [MB]", "Another lock [ms]");
		for (int jobs : JOBS) {
			try (PostgresServer server = PostgresServer.start()) {
				new ManyJobs(() -> JdbcLocks.connect("shop", server.dataSource())).addRow(table, "PostgreSQL", jobs);
			}
		}
		for (int jobs : JOBS) {
			try (RedisServer server = RedisServer.start()) {
				server.letVoteWithRollCall();
				new ManyJobs(() -> RedisLocks.builder().nodes(server.uri()).namespace("shop").connect()).addRow(table,
						"Redis", jobs);
			}
		}
		return table;
	}

	private void addRow(Figures table, String store, int jobs) throws Exception {
		LockManager manager = this.instances.get(0).getBean(LockManager.class);
		try (SteadyCalls locks = new SteadyCalls((key) -> manager.acquireAsync(LeaseRequest.of("load", key))
			.thenCompose(Lease::release)
			.toCompletableFuture()
			.join())) {
			TimeUnit.SECONDS.sleep(Scale.of(5));
			long heap = usedHeap();
			// Leaves out the call that the garbage collection has delayed
			TimeUnit.SECONDS.sleep(1);
			locks.takePercentile();
			TimeUnit.SECONDS.sleep(Scale.of(10));
			double before = locks.takePercentile();

			long began = System.nanoTime();
			schedule(jobs, "0 0 1 29 2 *");
			long scheduled = millisSince(began) / INSTANCES;
			long recorded = millisUntilQuiet(began);
			double whileRecording = locks.takePercentile();

			awaitCommonTime(jobs, Duration.ofSeconds(5).plusMillis(2 * recorded));
			locks.takePercentile();
			began = System.nanoTime();
			Await.until("all jobs have run", this.runs::size, (seen) -> seen == jobs);
			long ran = millisSince(began);
			double whileRunning = locks.takePercentile();
			millisUntilQuiet(began);

			locks.requireNoFailure();
			Assert.state(this.runs.values().stream().allMatch((count) -> count.get() == 1), "A job has run twice");
			table.add("%s | %,d | %.1f | %.0f | %.0f | %.0f | %.0f, %.0f and %.0f", store, jobs, scheduled / 1e3,
					recorded / 1e3, ran / 1e3, (usedHeap() - heap) / 1e6 / INSTANCES, before, whileRecording,
					whileRunning);
		}
		finally {
			this.instances.forEach(AnnotationConfigApplicationContext::close);
		}
	}

	/** Schedules all jobs for the same time, and waits until then. */
	private void awaitCommonTime(int jobs, Duration delay) throws InterruptedException {
		ZonedDateTime due = Ticker.system().now().atZone(ZoneOffset.UTC).plus(delay).withNano(0);
		schedule(jobs, "%d %d %d * * *".formatted(due.getSecond(), due.getMinute(), due.getHour()));
		TimeUnit.MILLISECONDS.sleep(Duration.between(Ticker.system().now(), due.toInstant()).toMillis());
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

	private static AnnotationConfigApplicationContext start(Supplier<QuorumLockManager> connect) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		context.getEnvironment()
			.getPropertySources()
			.addFirst(new MapPropertySource("shop", Map.of("lock.namespace", "shop")));
		context.registerBean(QuorumLockManager.class, connect);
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

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@ImportAutoConfiguration({ AopAutoConfiguration.class, TaskSchedulingAutoConfiguration.class,
			LockAutoConfiguration.class, LockMetricsAutoConfiguration.class })
	static class Application {

	}

}
