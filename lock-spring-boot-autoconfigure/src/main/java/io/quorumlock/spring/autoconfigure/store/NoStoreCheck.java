package io.quorumlock.spring.autoconfigure.store;

import java.util.function.Supplier;

import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Stops an application that has {@linkplain NoStore no store} but is known to use locks.
 * The check runs in the first phase of the lifecycle. At that point the injections are
 * known, the lock manager exists even with lazy initialization, and no work has begun.
 */
public final class NoStoreCheck implements SmartLifecycle {

	private final ConfigurableListableBeanFactory beans;

	private final LockProperties properties;

	private volatile boolean running;

	public NoStoreCheck(ConfigurableListableBeanFactory beans, LockProperties properties) {
		this.beans = beans;
		this.properties = properties;
	}

	@Override
	public void start() {
		RuntimeException failure = failure(this.beans);
		if (failure != null && needsStore()) {
			throw failure;
		}
		this.running = true;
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

	private boolean needsStore() {
		LockProperties.Leader leader = this.properties.leader();
		if (LockUsage.hasRoles(this.beans) || (leader.enabled() && !leader.roles().isEmpty())) {
			return true;
		}
		// A lock manager of the application's own needs none of the library's stores
		return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.beans, LockManager.class, true,
				false).length == 1 && LockUsage.isKnown(this.beans);
	}

	@Override
	public void stop() {
		this.running = false;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

}
