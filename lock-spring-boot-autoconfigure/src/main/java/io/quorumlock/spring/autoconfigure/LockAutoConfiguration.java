package io.quorumlock.spring.autoconfigure;

import java.util.Comparator;

import io.quorumlock.quorum.engine.LockPolicy;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.properties.NodeTimings;
import io.quorumlock.spring.autoconfigure.properties.PolicySettings;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;
import io.quorumlock.spring.autoconfigure.store.NoStoreCheck;
import io.quorumlock.spring.autoconfigure.store.StoreChoice;
import io.quorumlock.spring.autoconfigure.store.StoreType;
import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.spring.method.DeclaredNames;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for distributed locks and leader
 * election, on the {@link LeaseNodes} of a store.
 */
@AutoConfiguration
@ConditionalOnSetting(value = "lock.enabled", missing = true)
@EnableConfigurationProperties(LockProperties.class)
@Import({ NoStoreCheck.class, LockEventConfiguration.class, StoreConfiguration.class, LockManagerConfiguration.class,
		ReplacedLockManager.class, LeaderElectionConfiguration.class, AnnotatedMethodConfiguration.class,
		ListenerConfiguration.class, TransactionConfiguration.class, ObserveConfiguration.class,
		AuditMetricsConfiguration.class, DurationUnitCheck.class, EmptyValues.class, LegacyProperties.class,
		UnknownProperties.class, LockExceptionHandler.class })
public final class LockAutoConfiguration {

	/**
	 * The settings, with the timeouts of the slowest store. Nothing is known about the
	 * nodes of an application's own {@link LeaseNodes}, so they get the longer timeouts.
	 */
	@Bean
	@ConditionalOnMissingBean
	LockSettings lockSettings(LockProperties properties, Environment environment,
			ConfigurableListableBeanFactory beans) {
		NodeTimings timings = StoreChoice.inEffect(beans, environment)
			.stores()
			.stream()
			.map(StoreType::timings)
			.max(Comparator.comparing(NodeTimings::timeout))
			.orElse(BeanNames.has(beans, LeaseNodes.class) ? NodeTimings.DATABASE : NodeTimings.MEMORY);
		return new LockSettings(properties, environment, timings);
	}

	@Bean
	DeclaredNames lockDeclaredNames(LockProperties properties) {
		return new DeclaredNames(properties.locks().keySet());
	}

	@Bean
	LockPolicy lockPolicy(LockProperties properties, DeclaredNames names) {
		return new PolicySettings(properties).policy(names::contains);
	}

}
