package io.quorumlock.spring.autoconfigure.redis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;

import org.springframework.util.ClassUtils;

/** The connection details of the Redis servers that {@code lock.nodes} lists. */
final class PropertiesLockConnectionDetails implements LockConnectionDetails {

	private static final String PROPERTY = "lock.nodes";

	private final List<Node> nodes;

	PropertiesLockConnectionDetails(List<String> uris, NodeDefaults defaults) {
		if (uris.isEmpty()) {
			throw new InvalidLockPropertyException(PROPERTY, "", "the list of servers is empty",
					"List the URIs of an odd number of independent Redis servers, or remove the property to use "
							+ "the Redis or the database of the application");
		}
		List<Node> nodes = new ArrayList<>();
		Map<String, String> seen = new HashMap<>();
		for (StoreTypes.Entry entry : StoreTypes.load(ClassUtils.getDefaultClassLoader())
			.entries(uris, RedisStoreType.class)) {
			if (StoreTypes.hasOnlyWords(uris)) {
				NodeUri.refuseWord(entry.property(), entry.text());
			}
			Node node = NodeUri.parse(entry.property(), entry.text(), defaults);
			String other = seen.putIfAbsent(node.name().toLowerCase(Locale.ROOT), entry.property());
			if (other != null) {
				throw new InvalidLockPropertyException(entry.property(), NodeUri.mask(entry.text()),
						"it is the same server as '" + other + "', which would have two votes",
						"List each Redis server once; another database of the same server is the same server");
			}
			nodes.add(node);
		}
		this.nodes = List.copyOf(nodes);
	}

	@Override
	public List<Node> getNodes() {
		return this.nodes;
	}

	@Override
	public String toString() {
		return this.nodes.toString();
	}

}
