package io.quorumlock.spring.autoconfigure;

import io.quorumlock.quorum.LockPolicy;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.properties.PolicySettings;
import io.quorumlock.spring.method.DeclaredNames;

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
@Import({ LockEventConfiguration.class, LockManagerConfiguration.class, ReplacedLockManager.class,
		LeaderElectionConfiguration.class, AnnotatedMethodConfiguration.class, ListenerConfiguration.class,
		TransactionConfiguration.class, ObserveConfiguration.class, AuditMetricsConfiguration.class,
		DurationUnitCheck.class, EmptyValues.class, FormerProperties.class, UnknownProperties.class,
		LockExceptionHandler.class })
public final class LockAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	LockSettings lockSettings(LockProperties properties, Environment environment) {
		return new LockSettings(properties, environment);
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
