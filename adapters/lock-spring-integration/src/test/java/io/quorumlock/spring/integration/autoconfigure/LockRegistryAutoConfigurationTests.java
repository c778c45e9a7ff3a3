package io.quorumlock.spring.integration.autoconfigure;

import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.integration.QuorumLockRegistry;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.config.RuntimeBeanReference;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.DefaultLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link LockRegistryAutoConfiguration}.
 */
class LockRegistryAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(AutoConfigurations
		.of(LockRegistryAutoConfiguration.class, LockAutoConfiguration.class, RedisLockAutoConfiguration.class));

	@Test
	void registryComesWithTheLockManagerOfTheStarter() {
		try (RedisServer server = RedisServer.shared()) {
			this.runner.withPropertyValues(TestTimeouts.properties())
				.withPropertyValues("lock.nodes=" + server.uri())
				.run((context) -> assertThat(context).hasNotFailed()
					.hasSingleBean(LockRegistry.class)
					.hasSingleBean(QuorumLockRegistry.class));
		}
	}

	@Test
	void storeIsNeededOnlyIfTheRegistryIsInjected() {
		this.runner.run((context) -> assertThat(context).hasNotFailed());
		this.runner.withBean(LockRegistryLeaderInitiator.class, new RuntimeBeanReference(LockRegistry.class))
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("has no store for locks"));
	}

	@Test
	void backsOffForAnotherRegistry() {
		this.runner.withBean(LockManager.class, () -> mock())
			.withBean(DefaultLockRegistry.class)
			.run((context) -> assertThat(context).hasNotFailed()
				.hasSingleBean(LockRegistry.class)
				.doesNotHaveBean(QuorumLockRegistry.class));
	}

	@Test
	void formerNameIsAnAliasUnlessTheApplicationUsesIt() {
		ApplicationContextRunner locking = this.runner.withBean(LockManager.class, () -> mock());
		locking.run((context) -> assertThat(context).getBean("quorumLockRegistry").isInstanceOf(LockRegistry.class));
		locking.withBean("quorumLockRegistry", String.class, () -> "own").run((context) -> {
			assertThat(context).hasSingleBean(LockRegistry.class);
			assertThat(context).getBean("quorumLockRegistry").isEqualTo("own");
		});
	}

	@Test
	void backsOffWithoutALockManager() {
		this.runner.withPropertyValues("lock.enabled=false")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(LockRegistry.class));
	}

	@Test
	void isListed() {
		assertThat(ImportCandidates.load(AutoConfiguration.class, null))
			.contains(LockRegistryAutoConfiguration.class.getName());
	}

}
