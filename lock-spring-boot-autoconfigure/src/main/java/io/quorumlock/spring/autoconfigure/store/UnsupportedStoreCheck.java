package io.quorumlock.spring.autoconfigure.store;

import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.StartupCheck;
import io.quorumlock.spring.lock.LockMode;
import io.quorumlock.spring.method.AnnotatedMethods;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Stops an application that needs locks but can never get one, because its database is
 * not supported. An application that merely has the starter on its class path gets a
 * warning instead. The check runs after all singletons have been created, because only
 * then is it known whether any bean needs locks.
 */
public final class UnsupportedStoreCheck implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(UnsupportedStoreCheck.class);

	private final ConfigurableListableBeanFactory beans;

	private final LockProperties properties;

	public UnsupportedStoreCheck(ConfigurableListableBeanFactory beans, LockProperties properties) {
		this.beans = beans;
		this.properties = properties;
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (this.properties.startupCheck() == StartupCheck.NONE) {
			return;
		}
		for (String name : this.beans.getBeanNamesForType(ConnectedNodes.class, false, false)) {
			// The bean is lazy, so that nothing connects unless a lock manager needs it
			if (this.beans.getSingleton(name) instanceof ConnectedNodes nodes) {
				check(nodes);
			}
		}
	}

	private void check(ConnectedNodes nodes) {
		Map<String, NodeProblem> unsupported = new LinkedHashMap<>();
		nodes.nodes()
			.forEach((node) -> node.problem()
				.filter((problem) -> problem.kind() == NodeProblem.Kind.UNSUPPORTED)
				.ifPresent((problem) -> unsupported.put(node.name(), problem)));
		int count = nodes.nodes().size();
		int quorum = nodes.settings().quorum();
		if (count - unsupported.size() >= quorum) {
			return;
		}
		if (Stream.of(this.beans.getBeanDefinitionNames()).anyMatch(this::needsLocks)) {
			throw new UnusableNodesException(count, quorum, unsupported, nodes.types());
		}
		logger.warn("No lock can ever be granted, because the database is not supported. The application starts "
				+ "because no bean is known to need a lock. {}", SupportedStores.ADVICE);
	}

	private boolean needsLocks(String name) {
		Class<?> type = this.beans.getType(name, false);
		if (type == null) {
			return false;
		}
		if (isLockApi(type)) {
			return Stream.of(this.beans.getDependentBeans(name)).anyMatch(this::isOfApplication);
		}
		boolean isEnforced = this.properties.mode() != LockMode.OBSERVE;
		try {
			return (isEnforced && !AnnotatedMethods.of(type, DistributedLock.class).isEmpty())
					|| !AnnotatedMethods.of(type, LeaderOnly.class).isEmpty();
		}
		catch (RuntimeException | LinkageError ex) {
			// If the methods of a class cannot be read, no advice is applied to it
			// either.
			return false;
		}
	}

	/** Returns whether applications take locks or roles through beans of this type. */
	private static boolean isLockApi(Class<?> type) {
		return LockManager.class.isAssignableFrom(type) || LeaderElection.class.isAssignableFrom(type)
				|| type.getName().startsWith("io.quorumlock.spring.integration.");
	}

	private boolean isOfApplication(String name) {
		if (!this.beans.containsBeanDefinition(name)
				|| !(this.beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)) {
			return false;
		}
		Method factory = definition.getResolvedFactoryMethod();
		Class<?> origin = (factory != null) ? factory.getDeclaringClass() : this.beans.getType(name, false);
		return origin != null && !origin.getName().startsWith("io.quorumlock.");
	}

}
