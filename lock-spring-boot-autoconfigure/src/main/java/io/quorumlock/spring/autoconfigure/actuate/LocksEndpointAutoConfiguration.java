package io.quorumlock.spring.autoconfigure.actuate;

import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.actuate.BlockingTransactions;
import io.quorumlock.spring.actuate.LocksEndpoint;
import io.quorumlock.spring.actuate.LocksEndpointWebExtension;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.lock.advice.LockInspection;
import io.quorumlock.spring.method.AnnotatedMethodScanner;
import io.quorumlock.spring.transaction.TransactionFence;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/** {@link EnableAutoConfiguration Auto-configuration} for the {@link LocksEndpoint}. */
@AutoConfiguration(after = LockAutoConfiguration.class)
@ConditionalOnClass({ Endpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnAvailableEndpoint(LocksEndpoint.class)
@ConditionalOnSingleCandidate(QuorumLockManager.class)
@Import(FormerBeanNames.class)
public final class LocksEndpointAutoConfiguration {

	// Not lazy, because another instance may request a forced release before this
	// instance's endpoint is first called.
	@Bean("io.quorumlock.locksEndpoint")
	@Lazy(false)
	@ConditionalOnMissingBean
	LocksEndpoint locksEndpoint(QuorumLockManager lockManager, LockProperties properties, LockSettings settings,
			AnnotatedMethodScanner scanner, ObjectProvider<EndpointAccessResolver> access,
			ConfigurableListableBeanFactory beans) {
		if (EndpointAccess.isUnrestricted("locks", access)) {
			lockManager.engine().monitor().acceptForcedReleases();
		}
		ConfiguredTimeResolver times = new ConfiguredTimeResolver(settings::timesOfLock, properties);
		LockInspection inspection = scanner.inspection(LockInspection.class);
		return new LocksEndpoint(lockManager.engine(), () -> times.of(inspection.times()), transactions(beans),
				ConnectedNodesFinder.agreement(beans));
	}

	/** Asks for the beans by name, because their classes need optional libraries. */
	private static BlockingTransactions transactions(BeanFactory beans) {
		String jdbc = "io.quorumlock.lockTransactionFence";
		return new BlockingTransactions(beans.containsBean(jdbc)
				? (lock, token) -> beans.getBean(jdbc, TransactionFence.class).hasOpenTransaction(lock, token) : null,
				beans.containsBean("io.quorumlock.lockMongoTransactionFence"));
	}

	@Bean("io.quorumlock.locksEndpointWebExtension")
	@ConditionalOnMissingBean
	@ConditionalOnBean(LocksEndpoint.class)
	@ConditionalOnAvailableEndpoint(exposure = EndpointExposure.WEB)
	LocksEndpointWebExtension locksEndpointWebExtension(LocksEndpoint endpoint) {
		return new LocksEndpointWebExtension(endpoint);
	}

}
