package io.quorumlock.shedlock.autoconfigure;

import io.quorumlock.LockManager;
import io.quorumlock.shedlock.QuorumLockProvider;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ShedLockAutoConfiguration}.
 */
class ShedLockAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(AutoConfigurations
		.of(ShedLockAutoConfiguration.class, LockAutoConfiguration.class, RedisLockAutoConfiguration.class));

	@Test
	void providerComesWithTheLockManagerOfTheStarter() {
		try (RedisServer server = RedisServer.shared()) {
			this.runner.withPropertyValues(TestTimeouts.properties())
				.withPropertyValues("lock.nodes=" + server.uri())
				.run((context) -> assertThat(context).hasNotFailed()
					.hasSingleBean(LockProvider.class)
					.hasSingleBean(QuorumLockProvider.class));
		}
	}

	@Test
	void storeIsNeededOnlyIfShedLockIsEnabled() {
		this.runner.run((context) -> assertThat(context).hasNotFailed());
		this.runner.withUserConfiguration(Enabled.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("has no store for locks"));
	}

	@Test
	void providerNeedsNoStarter() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(ShedLockAutoConfiguration.class))
			.withClassLoader(new FilteredClassLoader("io.quorumlock.spring", "net.javacrumbs.shedlock.spring"))
			.withBean(LockManager.class, () -> mock())
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(QuorumLockProvider.class));
	}

	@Test
	void backsOffForAnotherProvider() {
		this.runner.withBean(LockManager.class, () -> mock())
			.withBean(LockProvider.class, () -> mock())
			.run((context) -> assertThat(context).hasNotFailed()
				.hasSingleBean(LockProvider.class)
				.doesNotHaveBean(QuorumLockProvider.class));
	}

	@Test
	void backsOffWithoutALockManager() {
		this.runner.withPropertyValues("lock.enabled=false")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(LockProvider.class));
	}

	@Test
	void isListed() {
		assertThat(ImportCandidates.load(AutoConfiguration.class, null))
			.contains(ShedLockAutoConfiguration.class.getName());
	}

	@Configuration(proxyBeanMethods = false)
	@EnableSchedulerLock(defaultLockAtMostFor = "1h")
	static class Enabled {

	}

}
