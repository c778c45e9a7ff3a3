package io.quorumlock.spring.autoconfigure;

import java.time.Duration;
import java.util.Comparator;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.properties.NodeTimings;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;
import io.quorumlock.spring.autoconfigure.store.StoreChoice;
import io.quorumlock.spring.autoconfigure.store.StoreType;
import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.leader.RoleCampaigns;
import io.quorumlock.spring.listener.ListenerRuntimeHints;
import io.quorumlock.spring.listener.RoleContainers;
import io.quorumlock.spring.method.AnnotatedMethodScanner;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.context.LifecycleProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for distributed locks and leader
 * election.
 * <p>
 * Each bean definition slows down the start of every application. An object is therefore
 * a bean only if users may inject or replace it, if Spring has to call it, or if several
 * configurations share it. The name of a bean begins with {@code io.quorumlock.}, so that
 * it cannot clash. A parameter that has the rest of that name, which is usually an alias,
 * saves Spring a search through all definitions.
 */
@AutoConfiguration
@ConditionalOnSetting(value = "lock.enabled", missing = true)
@EnableConfigurationProperties(LockProperties.class)
@Import({ LockManagerConfiguration.class, ReplacedLockManager.class, LeaderElectionConfiguration.class,
		AnnotatedMethodConfiguration.class, ListenerConfiguration.KafkaConfiguration.class,
		ListenerConfiguration.RabbitConfiguration.class, ListenerConfiguration.JmsConfiguration.class,
		TransactionConfiguration.class, ObserveConfiguration.class, AuditMetricsConfiguration.class,
		PropertyChecks.class, ServletLockAdvice.class, TransactionalServletLockAdvice.class, ReactiveLockAdvice.class,
		TransactionalReactiveLockAdvice.class, LockAdviceOrder.class, FormerBeanNames.class })
@ImportRuntimeHints(ListenerRuntimeHints.class)
public final class LockAutoConfiguration {

	/**
	 * Creates the auto-configuration. This constructor is internal and may change in any
	 * version.
	 * @hidden
	 */
	public LockAutoConfiguration() {
	}

	/**
	 * The settings, with the timeouts of the slowest store. Nothing is known about the
	 * nodes of an application's own {@link LeaseNodes}, so they get the longer timeouts.
	 */
	@Bean("io.quorumlock.lockSettings")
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

	@Bean("io.quorumlock.lockLeaderContainers")
	RoleContainers lockLeaderContainers(ObjectProvider<LeaderElection> election,
			ObjectProvider<AnnotatedMethodScanner> scanner, ObjectProvider<RoleCampaigns> campaigns,
			ObjectProvider<LockSettings> settings, ObjectProvider<LifecycleProperties> lifecycle,
			ApplicationContext context, TimeSource time) {
		Supplier<LeaderInspection> inspection = () -> scanner.getObject().inspection(LeaderInspection.class);
		Function<String, Duration> shutdownTimeouts = (role) -> {
			Duration drain = settings.getObject().roles(inspection.get()::roles).apply(role).drainTimeout();
			Duration phase = lifecycle.getIfAvailable(LifecycleProperties::new).getTimeoutPerShutdownPhase();
			return (phase.compareTo(drain) < 0) ? phase : drain;
		};
		return new RoleContainers(election::getObject, shutdownTimeouts, (role) -> {
			inspection.get().addRole(role);
			campaigns.getObject().update();
		}, context, time);
	}

}
