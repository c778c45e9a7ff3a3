package io.quorumlock.spring.autoconfigure.actuate;

import java.util.List;
import java.util.Map;

import io.quorumlock.LockManager;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.actuate.health.HealthIndicatorFactoryBean;
import io.quorumlock.spring.actuate.health.HealthReport;
import io.quorumlock.spring.actuate.health.LockHealthIndicator;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.store.ConnectedNodes;
import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.transaction.TransactionFence;

import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/** {@link EnableAutoConfiguration Auto-configuration} for {@link LockHealthIndicator}. */
@AutoConfiguration(after = LockAutoConfiguration.class)

@ConditionalOnSingleCandidate(LockManager.class)
@Conditional(OnHealthIndicator.OfLocks.class)
public final class LockHealthContributorAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = { "lockHealthIndicator", "lockHealthContributor" })
	static FactoryBean<?> lockHealthContributor(ObjectProvider<LockManager> lockManager,
			ConfigurableListableBeanFactory beans) {
		return new HealthIndicatorFactoryBean(() -> {
			LockManager manager = lockManager.getObject();
			if (QuorumLockManager.internalsOf(manager).hasNoStore()) {
				return () -> new HealthReport(HealthReport.Status.UP, Map.of("store", "none"));
			}
			LockHealthIndicator indicator = new LockHealthIndicator(manager,
					() -> ConnectedNodesFinder.find(beans).map(ConnectedNodes::failover).orElse(null),
					() -> ConnectedNodesFinder.find(beans).map(ConnectedNodes::conflict).orElse(null),
					ConnectedNodesFinder.agreement(beans));
			return () -> indicator.call()
				.withFenceProblems((BeanNames.singleton(beans,
						"io.quorumlock.lockTransactionFence") instanceof TransactionFence fence) ? fence.problems()
								: List.of())
				.withWaits((BeanNames.singleton(beans, JobCoordinator.BEAN_NAME) instanceof JobCoordinator jobs)
						? jobs.describeLongWaits() : List.of());
		});
	}

}
