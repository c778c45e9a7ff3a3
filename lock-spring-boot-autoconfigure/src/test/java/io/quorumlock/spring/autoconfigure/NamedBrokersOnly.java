package io.quorumlock.spring.autoconfigure;

import java.util.Map;

import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Leaves out Spring Boot's auto-configuration for a message broker or MongoDB unless the
 * test has set the address. The clients are on the class path of all tests, so their
 * health indicators would otherwise connect to whatever listens on a default port.
 */
class NamedBrokersOnly implements AutoConfigurationImportFilter, EnvironmentAware {

	/** The keys are simple names, which are the same on Spring Boot 3.5 and 4. */
	private static final Map<String, String> ADDRESS_PROPERTIES = Map.of("KafkaAutoConfiguration",
			"spring.kafka.bootstrap-servers", "RabbitAutoConfiguration", "spring.rabbitmq.port",
			"ActiveMQAutoConfiguration", "spring.activemq.broker-url",
			// On Spring Boot 3.5, Spring Integration would add a scheduler to each
			// application
			"IntegrationAutoConfiguration", "spring.integration.poller.fixed-delay");

	private Environment environment;

	@Override
	public void setEnvironment(Environment environment) {
		this.environment = environment;
	}

	@Override
	public boolean[] match(String[] candidates, AutoConfigurationMetadata metadata) {
		boolean[] matches = new boolean[candidates.length];
		for (int i = 0; i < candidates.length; i++) {
			// A candidate is null if another filter has already rejected it
			String property = (candidates[i] != null) ? addressProperty(candidates[i]) : null;
			matches[i] = property == null || this.environment.containsProperty(property);
		}
		return matches;
	}

	private static String addressProperty(String candidate) {
		return candidate.matches("org\\.springframework\\..*Mongo.*") ? "spring.mongodb.uri"
				: ADDRESS_PROPERTIES.get(ClassUtils.getShortName(candidate));
	}

}
