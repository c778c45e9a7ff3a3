package org.springframework.cloud.stream.config;

import java.util.HashMap;
import java.util.Map;

import org.springframework.cloud.stream.binder.ConsumerProperties;

/** Stands in for the settings of all bindings. */
public final class BindingServiceProperties {

	public final Map<String, String> groups = new HashMap<>();

	private final Map<String, ConsumerProperties> consumers = new HashMap<>();

	public ConsumerProperties getConsumerProperties(String binding) {
		return this.consumers.computeIfAbsent(binding, (name) -> new ConsumerProperties());
	}

	public String getGroup(String binding) {
		return this.groups.get(binding);
	}

}
