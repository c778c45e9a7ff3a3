package io.quorumlock.spring.autoconfigure.store;

import java.util.Map;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.StartupCheck;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Stops an application that needs locks but can never get one, because its database is
 * not supported. An application that merely has the starter on its class path starts,
 * with the warning that the node has logged. The check runs after all singletons have
 * been created, because only then is it known whether any bean needs locks.
 */
public final class UnsupportedStoreCheck {

	private static final String DATABASE = "io.quorumlock.lockDatabaseNode";

	private UnsupportedStoreCheck() {
	}

	public static void check(ConfigurableListableBeanFactory beans, LockProperties properties) {
		if (properties.startupCheck() == StartupCheck.NONE || !beans.containsLocalBean(DATABASE)) {
			return;
		}
		for (String name : beans.getBeanNamesForType(ConnectedNodes.class, false, false)) {
			// The bean is lazy, so that nothing connects unless a lock manager needs it
			if (beans.getSingleton(name) instanceof ConnectedNodes nodes) {
				check(nodes, beans, properties);
			}
		}
	}

	private static void check(ConnectedNodes nodes, ConfigurableListableBeanFactory beans, LockProperties properties) {
		Map<String, NodeProblem> unsupported = nodes.unsupported();
		boolean isDatabase = nodes.types()
			.entrySet()
			.stream()
			.anyMatch((node) -> unsupported.containsKey(node.getKey()) && node.getValue().beanName().equals(DATABASE));
		if (isDatabase && LockUsage.of(beans, properties.mode()) == LockUsage.CERTAIN) {
			throw new UnusableNodesException(nodes.nodes().size(), nodes.settings().quorum(), unsupported,
					nodes.types());
		}
	}

}
