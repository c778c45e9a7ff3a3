package io.quorumlock.shedlock;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.LockManager;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.shedlock.autoconfigure.ShedLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testing.Spin;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultyNetwork;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for two applications whose tasks meet on real Redis servers. The tests share the
 * applications, and each has a lock of its own.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("gate")
class ShedLockOnRedisTests {

	private static final Duration LONG = TestTimeouts.LEASE_TIME;

	private static final Duration SHORT = Duration.ofMillis(50);

	private final List<ConfigurableApplicationContext> applications = new ArrayList<>();

	private RedisQuorum quorum;

	private FaultyNetwork network;

	/** Reaches the servers through the network. */
	private ConfigurableApplicationContext one;

	private ConfigurableApplicationContext two;

	private String name;

	@BeforeAll
	void start() {
		this.quorum = RedisQuorum.shared(3);
		this.network = FaultyNetwork.to(this.quorum);
		this.one = startApplication(this.network.uris());
		this.two = startApplication(this.quorum.uris());
	}

	@BeforeEach
	void chooseLock(TestInfo test) {
		this.name = test.getDisplayName();
		this.applications.forEach((application) -> application.getBean(Jobs.class).reset());
	}

	@AfterEach
	void heal() {
		this.network.heal();
		Voters.awaitAll(this.one.getBean(LockManager.class));
	}

	@AfterAll
	void close() {
		this.applications.forEach(ConfigurableApplicationContext::close);
		if (this.network != null) {
			this.network.close();
			this.quorum.close();
		}
	}

	@Test
	void annotatedMethodRunsInOneApplicationAtATime() throws Exception {
		CountDownLatch entered = new CountDownLatch(1);
		CountDownLatch leave = new CountDownLatch(1);
		this.one.getBean(Jobs.class).during(() -> {
			entered.countDown();
			leave.await();
		});
		ExecutorService threads = Executors.newSingleThreadExecutor();
		try {
			Future<?> running = threads.submit(() -> this.one.getBean(Jobs.class).report(this.name));
			entered.await();
			this.two.getBean(Jobs.class).report(this.name);
			assertThat(this.two.getBean(Jobs.class).runs()).isZero();
			leave.countDown();
			running.get();
			this.two.getBean(Jobs.class).report(this.name);
			assertThat(this.two.getBean(Jobs.class).runs()).isOne();
		}
		finally {
			leave.countDown();
			threads.shutdownNow();
		}
	}

	@Test
	void annotatedMethodExtendsItsLock() {
		this.one.getBean(Jobs.class).during(() -> LockExtender.extendActiveLock(LONG, LONG));
		this.one.getBean(Jobs.class).report(this.name);
		assertThat(this.one.getBean(Jobs.class).runs()).isOne();
		this.two.getBean(Jobs.class).report(this.name);
		assertThat(this.two.getBean(Jobs.class).runs()).isZero();
	}

	@Test
	void annotatedMethodIsToldOfALostQuorum() {
		this.network.refuse(0);
		this.one.getBean(Jobs.class).report(this.name);
		this.network.refuse(1);
		assertThatExceptionOfType(QuorumUnavailableException.class)
			.isThrownBy(() -> this.one.getBean(Jobs.class).report(this.name));
		assertThat(this.one.getBean(Jobs.class).runs()).isOne();
	}

	@Test
	void lockIsFreeRightAfterUnlock() {
		for (int i = 0; i < 20; i++) {
			SimpleLock lock = lock((i % 2 == 0) ? this.one : this.two, LONG, Duration.ZERO).orElseThrow();
			assertThat(lock(this.one, LONG, Duration.ZERO)).isEmpty();
			assertThat(lock(this.two, LONG, Duration.ZERO)).isEmpty();
			lock.unlock();
		}
	}

	@Test
	void lockEndsWithItsMostHold() {
		SimpleLock lock = lock(this.one, SHORT, Duration.ZERO).orElseThrow();
		Await.until("the lock is free", () -> lock(this.two, LONG, Duration.ZERO).isPresent());
		assertThat(lock.extend(LONG, Duration.ZERO)).isEmpty();
	}

	@Test
	void unlockAfterTheMostHoldLeavesTheNextHolderAlone() {
		SimpleLock lock = lock(this.one, SHORT, Duration.ZERO).orElseThrow();
		Await.until("the lock is free", () -> lock(this.two, LONG, Duration.ZERO).isPresent());
		lock.unlock();
		assertThat(lock(this.one, LONG, Duration.ZERO)).isEmpty();
	}

	@Test
	void unlockedLockStaysTakenForItsLeastHold() {
		lock(this.one, LONG, LONG).orElseThrow().unlock();
		assertThat(lock(this.one, LONG, Duration.ZERO)).isEmpty();
		assertThat(lock(this.two, LONG, Duration.ZERO)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "PT1H, PT0.5S, true", "PT0.5S, PT0S, false" })
	@RealTime
	void lockIsFreeOnlyAfterItsLeastOrMostHold(Duration most, Duration least, boolean unlocks) {
		long start = System.nanoTime();
		SimpleLock lock = lock(this.one, most, least).orElseThrow();
		if (unlocks) {
			lock.unlock();
		}
		Await.until("the lock is free", () -> lock(this.two, LONG, Duration.ZERO).isPresent());
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(500));
	}

	@Test
	@RealTime
	void extendedLockOutlivesItsFirstMostHold() {
		Scenario.repeatUntil("a lock is extended before it ends", () -> {
			long start = System.nanoTime();
			Optional<SimpleLock> extended = lock(this.one, Duration.ofMillis(500), Duration.ZERO)
				.flatMap((lock) -> lock.extend(Duration.ofMillis(1500), Duration.ZERO));
			if (extended.isEmpty()) {
				return false;
			}
			Await.until("the lock is free", () -> lock(this.two, LONG, Duration.ZERO).isPresent());
			assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(1500));
			assertThat(extended.get().extend(LONG, Duration.ZERO)).isEmpty();
			return true;
		});
	}

	@Test
	@Tag("slow")
	void manyThreadsOfTwoApplicationsCountWithoutLosingOne() throws Exception {
		int[] counter = { 0 };
		ExecutorService threads = Executors.newFixedThreadPool(6);
		try {
			List<Future<?>> tasks = new ArrayList<>();
			for (int i = 0; i < 6; i++) {
				LockingTaskExecutor executor = new DefaultLockingTaskExecutor(
						((i % 2 == 0) ? this.one : this.two).getBean(LockProvider.class));
				tasks.add(threads.submit(() -> {
					for (int done = 0; done < 20;) {
						int[] ran = { 0 };
						executor.executeWithLock((Runnable) () -> {
							int seen = counter[0];
							Spin.aMoment();
							counter[0] = seen + 1;
							ran[0] = 1;
						}, configuration("counter", LONG, Duration.ZERO));
						done += ran[0];
					}
				}));
			}
			for (Future<?> task : tasks) {
				task.get();
			}
		}
		finally {
			threads.shutdownNow();
		}
		assertThat(counter[0]).isEqualTo(120);
	}

	private Optional<SimpleLock> lock(ConfigurableApplicationContext application, Duration most, Duration least) {
		return application.getBean(LockProvider.class).lock(configuration(this.name, most, least));
	}

	private static LockConfiguration configuration(String name, Duration most, Duration least) {
		return new LockConfiguration(Instant.EPOCH, name, most, least);
	}

	private ConfigurableApplicationContext startApplication(List<String> nodes) {
		ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "spring.main.register-shutdown-hook=false",
					"spring.application.name=real-quorum")
			.properties(TestTimeouts.properties())
			.run("--lock.nodes=" + String.join(",", nodes));
		this.applications.add(application);
		Voters.awaitAll(application.getBean(LockManager.class));
		return application;
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ LockAutoConfiguration.class, RedisLockAutoConfiguration.class,
			ShedLockAutoConfiguration.class })
	@EnableSchedulerLock(defaultLockAtMostFor = "1h")
	static class Application {

		@Bean
		Jobs jobs() {
			return new Jobs();
		}

	}

	/** Proxied, so its fields are reached through methods only. */
	static class Jobs {

		private volatile Body body = () -> {
		};

		private final AtomicInteger runs = new AtomicInteger();

		@SchedulerLock(name = "daily report #{#subject}")
		public void report(String subject) {
			LockAssert.assertLocked();
			this.runs.incrementAndGet();
			try {
				this.body.run();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}

		public void during(Body other) {
			this.body = other;
		}

		public void reset() {
			this.runs.set(0);
			this.body = () -> {
			};
		}

		public int runs() {
			return this.runs.get();
		}

	}

	interface Body {

		void run() throws InterruptedException;

	}

}
