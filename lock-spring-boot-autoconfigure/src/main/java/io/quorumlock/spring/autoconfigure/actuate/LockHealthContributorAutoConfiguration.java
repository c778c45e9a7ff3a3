package io.quorumlock.spring.autoconfigure.actuate;

import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.node.ConnectedNodes;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.health.LockHealthIndicator;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link LockHealthIndicator}.
 */
@AutoConfiguration(after = LockAutoConfiguration.class)
@ConditionalOnClass({ HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class })
@ConditionalOnSingleCandidate(LockManager.class)
@ConditionalOnEnabledHealthIndicator("lock")
public final class LockHealthContributorAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = { "lockHealthIndicator", "lockHealthContributor" })
	LockHealthIndicator lockHealthContributor(LockManager lockManager, ObjectProvider<LockSettings> settings,
			ConfigurableListableBeanFactory beans) {
		LockSettings known = settings.getIfAvailable();
		return new LockHealthIndicator(lockManager, (known != null) ? known.failover() : null, () -> conflict(beans));
	}

	/** Does not connect to nodes that nobody has needed. */
	private static @Nullable String conflict(ConfigurableListableBeanFactory beans) {
		String[] names = beans.getBeanNamesForType(ConnectedNodes.class, false, false);
		return (names.length == 1 && beans.getSingleton(names[0]) instanceof ConnectedNodes nodes) ? nodes.conflict()
				: null;
	}

}
