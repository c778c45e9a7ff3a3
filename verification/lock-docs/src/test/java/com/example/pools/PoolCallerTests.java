package com.example.pools;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.job.Jobs;
import io.quorumlock.shedlock.QuorumLockProvider;
import io.quorumlock.spring.event.RedisAuditEventRepository;
import io.quorumlock.spring.integration.QuorumLockRegistry;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.test.TestLocks;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.time.Entropy;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.support.CronTrigger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/** Tests each way into the library from the workers of a {@link ForkJoinPool}. */
@RealTime
class PoolCallerTests {

	private static final int TASKS = 40;

	private static final Duration HOUR = Duration.ofHours(1);

	private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

	private static RedisServer server;

	private static LettuceConnectionFactory connections;

	private static ConfigurableApplicationContext context;

	private static TestLocks testLocks;

	@BeforeAll
	static void start() {
		server = RedisServer.shared();
		connections = new LettuceConnectionFactory("127.0.0.1", server.port());
		connections.setEagerInitialization(true);
		connections.start();
		testLocks = TestLocks.create();
		String excluded = ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((each) -> !each.matches("io\\.quorumlock\\..*|.*\\.(Aop|TaskScheduling)AutoConfiguration"))
			.collect(Collectors.joining(","));
		context = new SpringApplicationBuilder(Application.class, Service.class).web(WebApplicationType.NONE)
			.properties(TestTimeouts.properties())
			.run("--spring.application.name=pools", "--lock.nodes=" + server.uri(), "--lock.confirm-release=true",
					"--spring.autoconfigure.exclude=" + excluded);
		AtomicInteger led = new AtomicInteger();
		Await.until("the instance leads", () -> {
			context.getBean(Service.class).leading(led::incrementAndGet);
			return led.get() > 0;
		});
	}

	@AfterAll
	static void stop() {
		context.close();
		testLocks.close();
		connections.destroy();
		server.close();
	}

	@ParameterizedTest
	@MethodSource({ "waysThatQueue", "otherWays" })
	void noTaskBeginsInsideAnother(Way way) {
		assertThat(nestedTasks(way)).isZero();
	}

	@ParameterizedTest
	@MethodSource("waysThatQueue")
	void holderCanUseThePoolWhileAllItsWorkersWait(Way way) {
		ForkJoinPool own = new ForkJoinPool(2);
		for (ForkJoinPool pool : List.of(own, ForkJoinPool.commonPool())) {
			List<CompletableFuture<Void>> waiters = new ArrayList<>();
			CountDownLatch begun = new CountDownLatch(pool.getParallelism() + 2);
			way.call("shared", () -> {
				for (long i = begun.getCount(); i > 0; i--) {
					waiters.add(CompletableFuture.runAsync(() -> {
						begun.countDown();
						way.call("shared", Thread::yield);
					}, pool));
				}
				Await.until("all waiters have begun", () -> begun.getCount() == 0);
				Await.until("the holder's task has run", pool.submit(Thread::yield)::isDone);
				assertThat(waiters).noneMatch(CompletableFuture::isDone);
			});
			waiters.forEach(CompletableFuture::join);
		}
		own.shutdown();
	}

	@ParameterizedTest
	@MethodSource("waysThatQueue")
	void poolWithoutSpareThreadsServesAllCallers(Way way) {
		ForkJoinPool pool = new ForkJoinPool(2, ForkJoinPool.defaultForkJoinWorkerThreadFactory, null, false, 0, 2, 2,
				null, 1, TimeUnit.HOURS);
		int[] count = { 0 };
		IntStream.range(0, TASKS)
			.mapToObj((i) -> CompletableFuture.runAsync(() -> way.call("shared", () -> count[0]++), pool))
			.toList()
			.forEach(CompletableFuture::join);
		assertThat(count).containsExactly(TASKS);
		pool.shutdown();
	}

	@ParameterizedTest
	@MethodSource("waysThatQueue")
	void parallelStreamLosesNoUpdate(Way way) {
		int[] count = { 0 };
		IntStream.range(0, TASKS).parallel().forEach((i) -> way.call("shared", () -> {
			int read = count[0];
			way.call("inner", () -> count[0] = read + 1);
		}));
		assertThat(count).containsExactly(TASKS);
	}

	/** Fans out from a worker, so that the other tasks lie in the queue of a caller. */
	private static int nestedTasks(Way way) {
		assumeThat(new CompletableFuture<>().defaultExecutor()).as("Run this test with -Dtests.processors=8")
			.isSameAs(ForkJoinPool.commonPool());
		AtomicInteger nested = new AtomicInteger();
		AtomicInteger ran = new AtomicInteger();
		CompletableFuture.supplyAsync(() -> IntStream.range(0, TASKS).mapToObj((i) -> CompletableFuture.runAsync(() -> {
			nested.addAndGet((TENANT.get() != null) ? 1 : 0);
			TENANT.set("tenant-" + i);
			try {
				way.call("key-" + i, ran::incrementAndGet);
			}
			finally {
				TENANT.remove();
			}
		})).toArray(CompletableFuture<?>[]::new)).thenCompose(CompletableFuture::allOf).join();
		assertThat(ran).hasValue(TASKS);
		return nested.get();
	}

	static Stream<Named<Way>> waysThatQueue() {
		LockManager locks = context.getBean(LockManager.class);
		QuorumLockRegistry registry = new QuorumLockRegistry(locks);
		return Stream.of(way("annotation", context.getBean(Service.class)::locked),
				way("template", (key, work) -> context.getBean(LockTemplate.class).run(request(key), work)),
				way("test starter", (key, work) -> testLocks.lockTemplate().run(request(key), work)),
				way("execute", (key, work) -> locks.execute(request(key), (lease) -> {
					work.run();
					return key;
				})), way("acquire, extend, checkpoint and close", (key, work) -> {
					try (Lease lease = locks.acquire(request(key))) {
						lease.extend(HOUR, null);
						lease.checkpoint("step").save(key, HOUR);
						assertThat(lease.checkpoint("step").read()).isPresent();
						work.run();
					}
				}), way("Lock.lock", (key, work) -> {
					registry.obtain(key).lock();
					runAndUnlock(work, registry.obtain(key));
				}), way("Lock.lockInterruptibly", (key, work) -> {
					registry.obtain(key).lockInterruptibly();
					runAndUnlock(work, registry.obtain(key));
				}), way("Lock.tryLock", (key, work) -> {
					assertThat(registry.obtain(key).tryLock(1, TimeUnit.HOURS)).isTrue();
					runAndUnlock(work, registry.obtain(key));
				}));
	}

	static Stream<Named<Way>> otherWays() {
		Jobs jobs = context.getBean(Jobs.class);
		QuorumLockProvider shedLock = new QuorumLockProvider(context.getBean(LockManager.class));
		RedisAuditEventRepository audit = new RedisAuditEventRepository(new StringRedisTemplate(connections), "audit",
				TASKS, HOUR, Entropy.system());
		return Stream.of(way("no lock", (key, work) -> work.run()),
				way("@LeaderOnly", (key, work) -> context.getBean(Service.class).leading(work)),
				way("ShedLock", (key, work) -> {
					shedLock.lock(new LockConfiguration(Instant.now(), key, HOUR, Duration.ZERO))
						.orElseThrow()
						.unlock();
					work.run();
				}), way("jobs", (key, work) -> {
					jobs.schedule(key, new CronTrigger("0 0 0 29 2 *"), work);
					jobs.pause(key);
					jobs.resume(key);
					jobs.runAndWait(key, HOUR);
				}), way("audit log", (key, work) -> {
					audit.add(new AuditEvent(key, "LOGIN"));
					assertThat(audit.find(key, null, null)).hasSize(1);
					work.run();
				}));
	}

	private static void runAndUnlock(Runnable work, Lock lock) {
		try {
			work.run();
		}
		finally {
			lock.unlock();
		}
	}

	private static LeaseRequest request(String key) {
		return LeaseRequest.of("item", key).withWaitTime(HOUR);
	}

	private static Named<Way> way(String name, Way way) {
		return Named.of(name, way);
	}

	interface Way {

		void run(String key, Runnable work) throws Exception;

		default void call(String key, Runnable work) {
			try {
				run(key, work);
			}
			catch (Exception ex) {
				throw new IllegalStateException(ex);
			}
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

	}

	static class Service {

		@DistributedLock(name = "annotated", key = "#key")
		void locked(String key, Runnable work) {
			work.run();
		}

		@LeaderOnly
		void leading(Runnable work) {
			work.run();
		}

	}

}
