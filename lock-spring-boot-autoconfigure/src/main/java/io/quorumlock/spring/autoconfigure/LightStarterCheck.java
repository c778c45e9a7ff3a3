package io.quorumlock.spring.autoconfigure;

import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.store.MissingStore;
import io.quorumlock.spring.boot.BeanNames;

import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnResource;
import org.springframework.core.env.Environment;

/**
 * Stops an application that has the light starter but no store, as the configuration for
 * Redis does with the full starter. Code that looks the lock manager up only when it
 * needs it would otherwise find none, and might run without locks.
 */
@ConditionalOnResource(resources = "classpath:" + MissingStore.LIGHT_STARTER)
final class LightStarterCheck implements SmartInitializingSingleton {

	private final ConfigurableListableBeanFactory beans;

	private final Environment environment;

	LightStarterCheck(ConfigurableListableBeanFactory beans, Environment environment) {
		this.beans = beans;
		this.environment = environment;
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (!BeanNames.has(this.beans, LockManager.class)) {
			throw new NoSuchBeanDefinitionException(LockManager.class,
					MissingStore.advice(this.beans, this.environment));
		}
	}

}
