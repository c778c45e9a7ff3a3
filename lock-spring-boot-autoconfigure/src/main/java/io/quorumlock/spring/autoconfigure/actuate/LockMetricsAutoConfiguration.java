package io.quorumlock.spring.autoconfigure.actuate;

import java.util.Set;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.MeterFilterReply;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.listener.RoleContainers;
import io.quorumlock.spring.lock.advice.LockInspection;
import io.quorumlock.spring.method.AnnotatedMethodScanner;
import io.quorumlock.spring.metrics.LockMeters;
import io.quorumlock.spring.metrics.binder.JobMetrics;
import io.quorumlock.spring.metrics.binder.LeadershipMetrics;
import io.quorumlock.spring.metrics.binder.LockMetrics;
import io.quorumlock.spring.metrics.binder.LockMetrics.OtherInstances;
import io.quorumlock.spring.observation.LockObservation;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for metrics of locks, nodes and
 * roles.
 */
@AutoConfiguration(after = LockAutoConfiguration.class,
		afterName = { "org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterBinder.class)
@ConditionalOnBean(MeterRegistry.class)
@Import(FormerBeanNames.class)
public final class LockMetricsAutoConfiguration {

	// Describes the meters, and suppresses those of the observations. The lock manager's
	// own meters measure the same, and also cover calls without annotations.
	@Bean({ "io.quorumlock.lockObservationMeterFilter", "io.quorumlock.lockDescriptionMeterFilter" })
	static MeterFilter lockObservationMeterFilter() {
		MeterFilter descriptions = LockMeters.descriptions();
		return new MeterFilter() {

			@Override
			public Meter.Id map(Meter.Id id) {
				return descriptions.map(id);
			}

			@Override
			public MeterFilterReply accept(Meter.Id id) {
				return id.getName().startsWith(LockObservation.NAME) ? MeterFilterReply.DENY : MeterFilterReply.NEUTRAL;
			}

		};
	}

	@Bean("io.quorumlock.lockMetrics")
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(QuorumLockManager.class)
	LockMetrics lockMetrics(QuorumLockManager lockManager, ObjectProvider<AnnotatedMethodScanner> scanner,
			ConfigurableListableBeanFactory beans) {
		OtherInstances others = ConnectedNodesFinder.find(beans)
			.map((nodes) -> new OtherInstances(nodes::lastAgreed, () -> nodes.conflict() != null))
			.orElse(null);
		return new LockMetrics(lockManager.engine(), () -> {
			AnnotatedMethodScanner found = scanner.getIfAvailable();
			return (found != null) ? found.inspection(LockInspection.class).names() : Set.of();
		}, others);
	}

	@Bean("io.quorumlock.lockLeadershipMetrics")
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(LeaderElection.class)
	LeadershipMetrics lockLeadershipMetrics(MeterRegistry registry, LeaderElection election,
			ObjectProvider<AnnotatedMethodScanner> scanner, LockProperties properties,
			ObjectProvider<RoleContainers> containers, ObjectProvider<TimeSource> time) {
		RoleContainers all = containers.getIfAvailable();
		return new LeadershipMetrics(registry, election, () -> {
			AnnotatedMethodScanner found = properties.leader().enabled() ? scanner.getIfAvailable() : null;
			return (found != null) ? found.inspection(LeaderInspection.class).roles() : Set.of();
		}, (role) -> (all != null) ? all.stopped(role).size() : 0, SystemTimeSource.unlessDefined(time));
	}

	@Bean("io.quorumlock.lockJobMetrics")
	@ConditionalOnMissingBean
	@ConditionalOnBean(JobCoordinator.class)
	JobMetrics lockJobMetrics(MeterRegistry registry, JobCoordinator coordinator, TimeSource time) {
		return new JobMetrics(registry, coordinator, time);
	}

}
