package io.quorumlock.spring.autoconfigure.store;

import java.util.function.Supplier;

import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.boot.BeanNames;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Stops an application that has {@linkplain NoStore no store} but is known to use locks.
 * The check runs in the first phase of the lifecycle. At that point the injections are
 * known, the lock manager exists even with lazy initialization, and no work has begun.
 */
public final class NoStoreCheck {

	private NoStoreCheck() {
	}

	public static void check(ConfigurableListableBeanFactory beans, LockProperties properties) {
		if (LockUsage.usesTemplate(beans) && !BeanNames.has(beans, LockManager.class)) {
			// The template would notice only at its first call
			throw new NoSuchBeanDefinitionException(LockManager.class, "the LockTemplate needs it");
		}
		RuntimeException failure = failure(beans);
		if (failure != null && needsStore(beans, properties)) {
			throw failure;
		}
	}

	/** A child context uses the nodes of its parent. */
	private static @Nullable RuntimeException failure(ConfigurableListableBeanFactory beans) {
		for (String name : beans.getBeanNamesForType(ConnectedNodes.class, false, false)) {
			if (beans.getSingleton(name) instanceof ConnectedNodes nodes) {
				Supplier<RuntimeException> refusal = nodes.refusal();
				return (refusal != null) ? refusal.get() : null;
			}
		}
		return (beans.getParentBeanFactory() instanceof ConfigurableListableBeanFactory parent) ? failure(parent)
				: null;
	}

	private static boolean needsStore(ConfigurableListableBeanFactory beans, LockProperties properties) {
		LockProperties.Leader leader = properties.leader();
		if (LockUsage.hasRoles(beans) || (leader.enabled() && !leader.roles().isEmpty())) {
			return true;
		}
		// A lock manager of the application's own needs none of the library's stores
		return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, LockManager.class, true, false).length == 1
				&& LockUsage.isKnown(beans);
	}

}
