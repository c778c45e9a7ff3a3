package io.quorumlock.spring.autoconfigure;

import java.util.stream.Stream;

import io.quorumlock.LockManager;
import io.quorumlock.event.LockListener;
import io.quorumlock.quorum.LockPolicy;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.boot.BootLine;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;

/** A lock manager on the nodes of whichever store the application has. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnSingleCandidate(LeaseNodes.class)
@Conditional(OnStoreNeeded.class)
class LockManagerConfiguration {

	@Bean
	LockCallbacks lockCallbacks(Environment environment) {
		return BootLine.hasVirtualThreads(environment) ? LockCallbacks.onVirtualThreads()
				: LockCallbacks.onPlatformThreads();
	}

	/**
	 * Beside a lock manager of the application, this one is for roles. It is the same if
	 * that has an engine.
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
		// So that the nodes are closed last
		Stream.of(beans.getBeanNamesForType(LeaseNodes.class, false, false))
			.forEach((name) -> beans.registerDependentBean(name, ReplacedLockManager.NAME));
		QuorumLockManager manager = new QuorumLockManager(nodes.nodes(), nodes.settings(), time, nodes.timers(),
				time.entropy(), callbacks.executor(), policy);
		listeners.orderedStream().forEach(manager.engine().monitor()::listen);
		return properties.confirmRelease() ? manager.confirmReleases() : manager;
	}

}
