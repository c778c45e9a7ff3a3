package io.quorumlock.spring.autoconfigure;

import java.util.Optional;
import java.util.stream.Stream;

import io.quorumlock.LockManager;
import io.quorumlock.event.LockListener;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.engine.LockPolicy;
import io.quorumlock.quorum.rollcall.RollCall;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.store.ConnectedNodes;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;
import io.quorumlock.spring.autoconfigure.store.OnStoreNeeded;
import io.quorumlock.spring.boot.BootVersion;
import io.quorumlock.spring.time.LockCallbacks;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;

/** Configures the lock manager for whichever store the application has. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnSingleCandidate(LeaseNodes.class)
@Conditional(OnStoreNeeded.class)
class LockManagerConfiguration {

	@Bean
	LockCallbacks lockCallbacks(Environment environment) {
		return BootVersion.hasVirtualThreads(environment) ? LockCallbacks.onVirtualThreads()
				: LockCallbacks.onPlatformThreads();
	}

	/**
	 * Creates the lock manager. If the application defines its own {@link LockManager},
	 * this bean is needed only for leader election. If the application's bean is itself a
	 * {@link QuorumLockManager}, that same object is returned.
	 */
	@Bean
	@Fallback
	QuorumLockManager quorumLockManager(ObjectProvider<LeaseNodes> store, LockCallbacks callbacks, LockPolicy policy,
			LockProperties properties, ObjectProvider<LockListener> listeners, ConfigurableListableBeanFactory beans,
			TimeSource time) {
		for (String name : beans.getBeanNamesForType(LockManager.class, false, false)) {
			if (!beans.isCurrentlyInCreation(name) && beans.getBean(name) instanceof QuorumLockManager own) {
				return own;
			}
		}
		LeaseNodes nodes = store.getObject();
		// Register the dependency, so that the nodes are closed after the lock manager.
		Stream.of(beans.getBeanNamesForType(LeaseNodes.class, false, false))
			.forEach((name) -> beans.registerDependentBean(name, ReplacedLockManager.NAME));
		QuorumLockManager manager = new QuorumLockManager(nodes.nodes(), nodes.settings(), time, nodes.timers(),
				time.entropy(), callbacks.executor(), policy);
		if (nodes instanceof ConnectedNodes connected) {
			Optional.ofNullable(connected.refusal()).ifPresent(manager.engine().store()::markMissing);
		}
		listeners.orderedStream().forEach(manager.engine().monitor()::listen);
		introduce(manager.engine().rollCall());
		return properties.confirmRelease() ? manager.confirmReleases() : manager;
	}

	/**
	 * Lets a running instance admit this one, so that even the first call gets a lease of
	 * the full time. That takes a few round trips, and the wait is limited.
	 */
	private static void introduce(RollCall rollCall) {
		if (rollCall.isNewcomer()) {
			rollCall.introduction().join();
		}
	}

}
