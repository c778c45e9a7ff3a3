package io.quorumlock.spring.autoconfigure;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.quorumlock.LeaseRequest;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for scheduled methods of which an application has several, or none yet.
 */
class ScheduledEverywhereTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class))
		.withBean(FakeLockManager.class)
		.withBean(FakeLeaderElection.class)
		.withUserConfiguration(Application.class);

	@Test
	void methodsOfTwinsAreLockedLikeAllOthers() {
		this.runner.withBean("one", Jobs.class).withBean("two", Jobs.class).run((context) -> {
			FakeLockManager locks = context.getBean(FakeLockManager.class);
			Await.until("both are called", () -> locks.requests, (seen) -> seen.size() == 2);
			assertThat(locks.requests).extracting(LeaseRequest::minHold).containsOnly(Duration.ofMinutes(5));
		});
	}

	@Test
	void nobodyCreatesOneMorePrototype() {
		this.runner
			.withBean("job", Jobs.class, Jobs::new, (definition) -> definition.setScope(BeanDefinition.SCOPE_PROTOTYPE))
			.run((context) -> assertThat(context.getBean(JobCoordinator.class).status()).isEmpty());
	}

	@Test
	void lazyBeanIsNotCreatedForAMissedRun() {
		Jobs.created = new CountDownLatch(1);
		this.runner.withBean("job", Jobs.class, Jobs::new, (definition) -> definition.setLazyInit(true))
			.run((context) -> {
				context.publishEvent(new ApplicationReadyEvent(new SpringApplication(), new String[0],
						context.getSourceApplicationContext(), Duration.ZERO));
				DueTimers.await(context);
				assertThat(Jobs.created.getCount()).isOne();
			});
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	static class Application {

	}

	static class Jobs {

		static volatile CountDownLatch created = new CountDownLatch(1);

		Jobs() {
			created.countDown();
		}

		@Scheduled(fixedRate = 1, timeUnit = TimeUnit.HOURS)
		@DistributedLock(name = "jobs", minHold = "5m")
		public void run() {
		}

	}

}
