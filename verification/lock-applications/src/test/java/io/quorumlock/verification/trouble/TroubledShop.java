package io.quorumlock.verification.trouble;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

import javax.sql.DataSource;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.job.JobName;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.actuate.health.HealthReport;
import io.quorumlock.spring.actuate.health.LockHealthIndicator;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.function.Executable;
import reactor.core.publisher.Mono;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * An application that takes locks in every way, and that a test controls with lines of
 * text. It runs in a class loader or in a JVM of its own.
 */
public final class TroubledShop implements UnaryOperator<String> {

	/** The locks that {@code work} takes, and those of the jobs. */
	static final List<LeaseRequest> LOCKS = List.of(LeaseRequest.of("order", "1"), LeaseRequest.of("order", "2"),
			LeaseRequest.of("future"), LeaseRequest.of("mono"), LeaseRequest.of("block"),
			LeaseRequest.of("kept-by-transaction"), LeaseRequest.of("lease"), LeaseRequest.of("job"),
			LeaseRequest.of("item", "1"), LeaseRequest.of("item", "2"));

	private static final int CALLERS = 8;

	private ConfigurableApplicationContext context;

	private volatile boolean busy;

	public static void main(String[] arguments) throws IOException {
		TroubledShop shop = new TroubledShop();
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		try {
			for (String line = input.readLine(); line != null; line = input.readLine()) {
				System.out.println("= " + shop.apply(line));
			}
		}
		catch (RuntimeException | Error ex) {
			ex.printStackTrace();
			System.out.println(Arrays.toString(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false)));
			Runtime.getRuntime().halt(1);
		}
		System.exit(0);
	}

	@Override
	public String apply(String line) {
		String[] words = line.split(" ");
		switch (words[0]) {
			case "start" -> start(Arrays.copyOfRange(words, 1, words.length));
			case "work" -> ways().forEach(TroubledShop::succeeds);
			case "job" -> awaitNext(work().jobRuns());
			case "fill" -> fillTheHeapUnderLoad();
			case "timer" -> failATimer();
			case "close" -> this.context.close();
			default -> {
				return verdict();
			}
		}
		return "done";
	}

	private void start(String[] arguments) {
		ClassLoader former = Thread.currentThread().getContextClassLoader();
		Thread.currentThread().setContextClassLoader(getClass().getClassLoader());
		try {
			this.context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
				.properties("spring.main.banner-mode=off", "spring.main.register-shutdown-hook=false",
						"spring.main.log-startup-info=false", "spring.docker.compose.enabled=false",
						"lock.restart-guard=0", "lock.lease-time=2s", "lock.node-timeout=200ms",
						"lock.store-timeout=5s", "lock.leader.retry-interval=100ms")
				.run(arguments);
		}
		finally {
			Thread.currentThread().setContextClassLoader(former);
		}
	}

	private void failATimer() {
		this.context.getBean(TimeSource.class).schedule(Duration.ZERO, () -> {
			throw new OutOfMemoryError("on purpose");
		});
		Await.until("the instance is broken", this::isBroken);
	}

	private Work work() {
		return this.context.getBean(Work.class);
	}

	private List<Executable> ways() {
		Work work = work();
		LockTemplate template = this.context.getBean(LockTemplate.class);
		LockManager locks = this.context.getBean(LockManager.class);
		TransactionTemplate transaction = new TransactionTemplate(
				this.context.getBean(PlatformTransactionManager.class));
		// Holds at any speed: it is repeated, and an error may cost its signal
		Executable mono = () -> work.mono().block(Duration.ofSeconds(2));
		return List.of(() -> work.pay(1, () -> work.pay(1, () -> work.payAll(List.of(1, 2)))),
				() -> work.future().get(), mono, () -> template.run(LeaseRequest.of("block"), Thread::onSpinWait),
				() -> transaction.executeWithoutResult((status) -> work.keep()),
				() -> locks.acquire(LeaseRequest.of("lease")).close());
	}

	private static boolean succeeds(Executable way) {
		try {
			way.execute();
			return true;
		}
		catch (Throwable ex) {
			// The request fails, and the application goes on
			return false;
		}
	}

	/** Two requests read too many rows and fail, while others take locks. */
	private void fillTheHeapUnderLoad() {
		Work work = work();
		List<Thread> callers = new ArrayList<>();
		this.busy = true;
		for (int i = 0; i < CALLERS; i++) {
			int order = 1 + i % 2;
			Executable call = () -> work.pay(order, Thread::onSpinWait);
			callers.add(start(() -> {
				while (this.busy) {
					succeeds(call);
					// Holds at any speed: an ordinary wait would need memory
					LockSupport.parkNanos(5_000_000);
				}
			}));
		}
		Executable export = () -> {
			for (Object[] rows = null;;) {
				rows = new Object[] { rows, new byte[2000] };
			}
		};
		awaitNext(work.plainRuns());
		Thread second = start(() -> succeeds(export));
		succeeds(export);
		while (second.isAlive()) {
			// Holds at any speed: an ordinary wait would need memory
			LockSupport.parkNanos(5_000_000);
		}
		this.busy = false;
		Await.until("all callers have returned", () -> callers.stream().noneMatch(Thread::isAlive));
	}

	private static Thread start(Runnable task) {
		Thread thread = new Thread(task, "request");
		thread.start();
		return thread;
	}

	/**
	 * Waits until the application works again or says that it cannot, and tells which.
	 */
	private String verdict() {
		// On a full heap, the JDK's executor can lose its idle thread, which only a new
		// task replaces. A thread that the library holds up is not replaced.
		this.context.getBean(ThreadPoolTaskScheduler.class).execute(Thread::onSpinWait);
		awaitNext(work().plainRuns());
		for (Executable way : ways()) {
			Await.sparinglyUntil("a call succeeds", () -> isBroken() || succeeds(way));
		}
		awaitNext(work().jobRuns());
		work().itemRuns().forEach(this::awaitNext);
		awaitNext(work().leaderRuns());
		if (!isBroken()) {
			return "works";
		}
		assertThat(health().status()).isEqualTo(HealthReport.Status.DOWN);
		assertThatExceptionOfType(QuorumUnavailableException.class).isThrownBy(() -> work().pay(1, Thread::onSpinWait))
			.withMessageContaining("Restart the instance");
		Await.until("the role is lost",
				() -> !this.context.getBean(LeaderElection.class).leadership("default").isLeader());
		return "broken";
	}

	private HealthReport health() {
		try {
			return new LockHealthIndicator(this.context.getBean(LockManager.class), () -> null, () -> null, null)
				.call();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void awaitNext(AtomicInteger runs) {
		int before = runs.get();
		Await.until("a scheduled method runs",
				() -> runs.get() > before + 1 || (runs != work().plainRuns() && isBroken()));
	}

	private boolean isBroken() {
		return this.context.getBean(ApplicationAvailability.class).getLivenessState() == LivenessState.BROKEN;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@Import({ Database.class, Work.class })
	@ImportAutoConfiguration({ AopAutoConfiguration.class, ApplicationAvailabilityAutoConfiguration.class,
			TaskSchedulingAutoConfiguration.class, LockAutoConfiguration.class, RedisLockAutoConfiguration.class,
			JdbcLockAutoConfiguration.class })
	static class Application {

		@Bean
		PlatformTransactionManager transactionManager() {
			return new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
		}

		/**
		 * Spring's own handler can run out of memory while it logs. That ends the
		 * schedule of a method, with or without the library.
		 */
		@Bean
		ThreadPoolTaskSchedulerCustomizer errorHandler() {
			return (scheduler) -> scheduler.setErrorHandler((failure) -> {
			});
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnProperty("shop.database")
	static class Database {

		@Bean
		DataSource dataSource(Environment environment) {
			return new DriverManagerDataSource(environment.getRequiredProperty("shop.database"));
		}

	}

	static class Work {

		private final AtomicInteger plainRuns = new AtomicInteger();

		private final AtomicInteger jobRuns = new AtomicInteger();

		private final AtomicInteger leaderRuns = new AtomicInteger();

		private final List<AtomicInteger> itemRuns = List.of(new AtomicInteger(), new AtomicInteger());

		private final Jobs jobs;

		Work(Jobs jobs) {
			this.jobs = jobs;
		}

		@DistributedLock(name = "order", key = "#order")
		void pay(int order, Runnable work) {
			work.run();
		}

		@DistributedLock(name = "order", key = "#orders")
		void payAll(List<Integer> orders) {
		}

		@DistributedLock("future")
		CompletableFuture<String> future() {
			return CompletableFuture.completedFuture("done");
		}

		@DistributedLock("mono")
		Mono<String> mono() {
			return Mono.just("done");
		}

		@DistributedLock("kept-by-transaction")
		void keep() {
		}

		@Scheduled(fixedDelay = 10)
		void plain() {
			this.plainRuns.incrementAndGet();
		}

		@Scheduled(fixedDelay = 50)
		@DistributedLock("job")
		void job() {
			this.jobRuns.incrementAndGet();
		}

		@Scheduled(fixedDelay = 50)
		@JobName("items")
		void items() {
			this.jobs.forEach("item", List.of(1, 2), 1, (item) -> this.itemRuns.get(item - 1).incrementAndGet());
		}

		@Scheduled(fixedDelay = 50)
		@LeaderOnly
		void lead() {
			this.leaderRuns.incrementAndGet();
		}

		AtomicInteger plainRuns() {
			return this.plainRuns;
		}

		AtomicInteger jobRuns() {
			return this.jobRuns;
		}

		List<AtomicInteger> itemRuns() {
			return this.itemRuns;
		}

		AtomicInteger leaderRuns() {
			return this.leaderRuns;
		}

	}

}
