package io.quorumlock.spring.autoconfigure;

import java.util.Optional;
import java.util.stream.Stream;

import io.quorumlock.LockManager;
import io.quorumlock.event.LockListener;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.rollcall.RollCall;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockProperties.Audit;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.ConnectedNodes;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;
import io.quorumlock.spring.autoconfigure.store.NoStorePolicy;
import io.quorumlock.spring.autoconfigure.store.OnStoreNeeded;
import io.quorumlock.spring.autoconfigure.store.StoreConnector;
import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.spring.boot.BootVersion;
import io.quorumlock.spring.event.LockAuditor;
import io.quorumlock.spring.event.LockEventPublisher;
import io.quorumlock.spring.event.StartupEventPublisher;
import io.quorumlock.spring.time.CallbackThreads;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.Waits;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnResource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * Configures the lock manager for whichever store the application has. The condition of
 * each bean looks for the beans above it.
 */
@Configuration(proxyBeanMethods = false)
class LockManagerConfiguration {

	private static final String NODES = "io.quorumlock.lockNodes";

	// The lock manager depends on this bean, so the events during its shutdown are still
	// published.
	@Bean("io.quorumlock.lockEventPublisher")
	@ConditionalOnMissingBean
	LockEventPublisher lockEventPublisher(ConfigurableApplicationContext context, ObjectProvider<LockAuditor> auditor,
			LockProperties properties, TimeSource time) {
		LockAuditor found = auditor.getIfAvailable();
		if (found == null && properties.audit().type() != Audit.Type.NONE) {
			throw new InvalidLockPropertyException("lock.audit.type", properties.audit().type(),
					"audit events need Spring Boot Actuator", "Add 'spring-boot-starter-actuator'");
		}
		return new LockEventPublisher(new StartupEventPublisher(context), found, time);
	}

	/**
	 * Joins the stores of the application into one set of nodes. The bean is lazy, so
	 * that nothing connects unless a lock manager needs it.
	 */
	@Bean(NODES)
	@Lazy
	@Conditional(OnNodesWanted.class)
	@ConditionalOnMissingBean(LeaseNodes.class)
	ConnectedNodes lockNodes(ConfigurableListableBeanFactory beans, Environment environment, LockProperties properties,
			LockSettings lockSettings, ObjectProvider<TimeSource> time) {
		// Register the dependencies, so that the nodes are closed before whatever the
		// stores use, such as a DataSource.
		for (String store : beans.getBeanNamesForType(StoreConnector.class, false, false)) {
			beans.registerDependentBean(store, BeanNames.canonical(beans, NODES));
		}
		return ConnectedNodes.connect(beans, environment, properties, lockSettings,
				SystemTimeSource.unlessDefined(time));
	}

	@Bean("io.quorumlock.lockCallbacks")
	@ConditionalOnSingleCandidate(LeaseNodes.class)
	@Conditional(OnStoreNeeded.class)
	CallbackThreads lockCallbacks(Environment environment) {
		return BootVersion.hasVirtualThreads(environment) ? CallbackThreads.onVirtualThreads()
				: CallbackThreads.onPlatformThreads();
	}

	/**
	 * Creates the lock manager. If the application defines its own {@link LockManager},
	 * this bean is needed only for leader election. If the application's bean is itself a
	 * {@link QuorumLockManager}, that same object is returned.
	 */
	@Bean("io.quorumlock.quorumLockManager")
	@Fallback
	@ConditionalOnSingleCandidate(LeaseNodes.class)
	@Conditional(OnStoreNeeded.class)
	QuorumLockManager quorumLockManager(ObjectProvider<LeaseNodes> store, CallbackThreads lockCallbacks,
			LockSettings lockSettings, LockProperties properties, ObjectProvider<LockListener> listeners,
			ConfigurableApplicationContext context, TimeSource time) {
		ConfigurableListableBeanFactory beans = context.getBeanFactory();
		for (String name : beans.getBeanNamesForType(LockManager.class, false, false)) {
			if (!beans.isCurrentlyInCreation(name) && beans.getBean(name) instanceof QuorumLockManager own) {
				BrokenLiveness.watch(own, time, context, lockCallbacks.executor());
				return own;
			}
		}
		LeaseNodes nodes = store.getObject();
		// Register the dependency, so that the nodes are closed after the lock manager.
		Stream.of(beans.getBeanNamesForType(LeaseNodes.class, false, false))
			.forEach((name) -> beans.registerDependentBean(name, BeanNames.canonical(beans, ReplacedLockManager.NAME)));
		QuorumLockManager manager = new QuorumLockManager(nodes.nodes(), nodes.settings(), time, nodes.timers(),
				time.entropy(), lockCallbacks.executor(), lockSettings.policy());
		if (nodes instanceof ConnectedNodes connected) {
			Optional.ofNullable(connected.refusal()).ifPresent(manager.engine().store()::markMissing);
		}
		listeners.orderedStream().forEach(manager.engine().monitor()::listen);
		BrokenLiveness.watch(manager, time, context, lockCallbacks.executor());
		introduce(manager.engine().rollCall());
		if (properties.confirmRelease()) {
			QuorumLockManager.internalsOf(manager).confirmReleases();
		}
		return manager;
	}

	/**
	 * Lets a running instance admit this one, so that even the first call gets a lease of
	 * the full time. That takes a few round trips, and the wait is limited.
	 */
	private static void introduce(RollCall rollCall) {
		if (rollCall.isNewcomer()) {
			Waits.join(rollCall.introduction());
		}
	}

	/**
	 * Matches if there is a store. With the light starter it also matches without one, so
	 * that there is a lock manager. The full starter always has the fallback's beans.
	 */
	static class OnNodesWanted extends AnyNestedCondition {

		OnNodesWanted() {
			super(ConfigurationPhase.REGISTER_BEAN);
		}

		@ConditionalOnBean(value = StoreConnector.class, search = SearchStrategy.CURRENT)
		static class HasStore {

		}

		@ConditionalOnResource(resources = "classpath:" + NoStorePolicy.LIGHT_STARTER)
		@Conditional(OnStoreNeeded.class)
		static class HasLightStarter {

		}

	}

}
