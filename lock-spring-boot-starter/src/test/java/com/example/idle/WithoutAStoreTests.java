package com.example.idle;

import java.util.List;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.micrometer.core.instrument.MeterRegistry;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.job.Jobs;
import io.quorumlock.listener.LeaderContainers;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests a context that has the starter but no store, as in a test that leaves the
 * database out.
 */
@Tag("gate")
class WithoutAStoreTests {

	private static final String ADVICE = "To run without locks, set 'lock.enabled=false'";

	private static final LeaseRequest REQUEST = LeaseRequest.of("report");

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withUserConfiguration(Application.class)
		.withPropertyValues("spring.autoconfigure.exclude=" + DataSourceAutoConfiguration.class.getName());

	@Test
	void contextThatNeedsNoLockStartsWithoutAWarningAndIsHealthy() {
		Logger logger = (Logger) LoggerFactory.getLogger("io.quorumlock");
		Level level = logger.getLevel();
		ListAppender<ILoggingEvent> log = new ListAppender<>();
		log.start();
		logger.setLevel(Level.INFO);
		logger.addAppender(log);
		try {
			this.runner.run((context) -> {
				for (String name : List.of("lockHealthContributor", "leadershipHealthContributor")) {
					assertThat(context.getBean(name, HealthIndicator.class).health().getStatus()).isEqualTo(Status.UP);
				}
				assertThat(context.getBean(MeterRegistry.class).getMeters())
					.noneMatch((meter) -> meter.getId().getName().startsWith("lock.node"));
			});
		}
		finally {
			logger.detachAppender(log);
			logger.setLevel(level);
		}
		assertThat(log.list).singleElement().asString().startsWith("[INFO] Locks: no store");
	}

	@Test
	void everyUseFailsWithTheAdvice() {
		this.runner.withBean(OnDemand.class).run((context) -> {
			LockManager locks = context.getBean(OnDemand.class).locks().getObject();
			List<ThrowingCallable> uses = List.of(() -> locks.acquire(REQUEST), () -> locks.tryAcquire(REQUEST),
					() -> locks.execute(REQUEST, (lease) -> "done"),
					() -> locks.acquireAsync(REQUEST).toCompletableFuture().get(),
					() -> context.getBean(LeaderElection.class).campaign("reports"),
					() -> context.getBean(Jobs.class).forEach("reports", List.of(1), 1, (item) -> {
					}));
			assertThat(uses).allSatisfy((use) -> assertThatThrownBy(use).hasStackTraceContaining(ADVICE));
		});
	}

	@ParameterizedTest
	@ValueSource(classes = { Locked.class, Led.class, WithManager.class, WithElection.class, WithJobs.class,
			WithContainers.class })
	void beanThatUsesLocksStopsTheStart(Class<?> bean) {
		assertFails(this.runner.withBean(bean));
		assertFails(this.runner.withBean(bean)
			.withInitializer((context) -> context
				.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor())));
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock.startup-check=fail", "lock.leader.roles.reports.priority=1" })
	void propertyThatAsksForAStoreStopsTheStart(String property) {
		assertFails(this.runner.withPropertyValues(property));
	}

	@ParameterizedTest
	@ValueSource(classes = { Locked.class, WithManager.class })
	void childContextThatUsesLocksFailsToStart(Class<?> bean) {
		this.runner.run((parent) -> assertFails(this.runner.withParent(parent).withBean(bean)));
	}

	private static void assertFails(ApplicationContextRunner runner) {
		runner.run((context) -> assertThat(context).getFailure().hasStackTraceContaining(ADVICE));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

	}

	record OnDemand(ObjectProvider<LockManager> locks) {
	}

	record WithManager(LockManager locks) {
	}

	record WithElection(LeaderElection election) {
	}

	record WithJobs(Jobs jobs) {
	}

	record WithContainers(LeaderContainers containers) {
	}

	static class Locked {

		@DistributedLock("report")
		public void report() {
		}

	}

	static class Led {

		@LeaderOnly("reports")
		public void report() {
		}

	}

}
