package io.quorumlock.test.autoconfigure;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;
import io.quorumlock.spring.event.StartupEventPublisher;
import io.quorumlock.test.TestLocks;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link TestLocks}. It runs
 * first, so that the auto-configurations of the real stores back off. Everything that
 * uses locks stays as it is in production.
 */
@AutoConfiguration(before = LockAutoConfiguration.class)
@AutoConfigureOrder(Ordered.HIGHEST_PRECEDENCE)
@ConditionalOnSetting(value = "lock.enabled", missing = true)
@EnableConfigurationProperties(LockProperties.class)
@Import(FormerBeanNames.class)
public final class TestLocksAutoConfiguration {

	private static final String ELECTION = "io.quorumlock.lockLeaderElection";

	// Uses as many nodes as production does, so that a configured 'lock.quorum' stays
	// valid
	@Bean("io.quorumlock.testLocks")
	TestLocks testLocks(LockProperties properties, Environment environment, ConfigurableApplicationContext context,
			LockSettings lockSettings) {
		int nodes = Math.max(1, StoreTypes.load(ClassUtils.getDefaultClassLoader()).votes(properties.nodes()));
		LockSettings settings = new LockSettings(properties, environment);
		return new TestLocks(settings.quorum(nodes), nodes, settings::role,
				StartupEventPublisher.forRoles(context, ELECTION, settings::role), lockSettings.policy());
	}

	// TestLocks closes the lock manager, without waiting for locks to be released
	@Bean(name = "io.quorumlock.quorumLockManager", destroyMethod = "")
	QuorumLockManager quorumLockManager(TestLocks testLocks) {
		return testLocks.lockManager();
	}

	@Bean(ELECTION)
	LeaderElection lockLeaderElection(TestLocks testLocks) {
		return testLocks.leaderElection();
	}

}
