package io.quorumlock.spring.autoconfigure.actuate;

import java.util.Optional;

import io.quorumlock.spring.actuate.AgreementSource;
import io.quorumlock.spring.autoconfigure.store.ConnectedNodes;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Finds the nodes only if their bean already exists, so that neither a health check nor
 * an endpoint connects to an unused store.
 */
final class ConnectedNodesFinder {

	private ConnectedNodesFinder() {
	}

	static Optional<ConnectedNodes> find(ConfigurableListableBeanFactory beans) {
		String[] names = beans.getBeanNamesForType(ConnectedNodes.class, false, false);
		return (names.length == 1 && beans.getSingleton(names[0]) instanceof ConnectedNodes nodes) ? Optional.of(nodes)
				: Optional.empty();
	}

	static @Nullable AgreementSource agreement(ConfigurableListableBeanFactory beans) {
		return find(beans).filter((nodes) -> nodes.refusal() == null)
			.<AgreementSource>map((nodes) -> nodes::readAgreement)
			.orElse(null);
	}

}
