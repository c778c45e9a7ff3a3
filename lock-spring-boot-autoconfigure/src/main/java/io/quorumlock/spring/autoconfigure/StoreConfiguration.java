package io.quorumlock.spring.autoconfigure;

import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.ConnectedNodes;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;
import io.quorumlock.spring.autoconfigure.store.MissingStore;
import io.quorumlock.spring.autoconfigure.store.OnStoreNeeded;
import io.quorumlock.spring.autoconfigure.store.Store;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnResource;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Joins the stores of the application into one set of nodes. */
@Configuration(proxyBeanMethods = false)
@Conditional(StoreConfiguration.OnNodesWanted.class)
@ConditionalOnMissingBean(LeaseNodes.class)
class StoreConfiguration {

	private static final String NAME = "lockNodes";

	/** The bean is lazy, so that nothing connects unless a lock manager needs it. */
	@Bean(NAME)
	@Lazy
	ConnectedNodes lockNodes(ConfigurableListableBeanFactory beans, Environment environment, LockProperties properties,
			LockSettings settings, ObjectProvider<TimeSource> time) {
		// Register the dependencies, so that the nodes are closed before whatever the
		// stores use, such as a DataSource.
		for (String store : beans.getBeanNamesForType(Store.class, false, false)) {
			beans.registerDependentBean(store, NAME);
		}
		return ConnectedNodes.connect(beans, environment, properties, settings, SystemTimeSource.unlessDefined(time));
	}

	/**
	 * Matches if there is a store. With the light starter it also matches without one, so
	 * that there is a lock manager. The full starter always has the fallback's beans.
	 */
	static class OnNodesWanted extends AnyNestedCondition {

		OnNodesWanted() {
			super(ConfigurationPhase.REGISTER_BEAN);
		}

		@ConditionalOnBean(value = Store.class, search = SearchStrategy.CURRENT)
		static class HasStore {

		}

		@ConditionalOnResource(resources = "classpath:" + MissingStore.LIGHT_STARTER)
		@Conditional(OnStoreNeeded.class)
		static class HasLightStarter {

		}

	}

}
