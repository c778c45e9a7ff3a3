package io.quorumlock.spring.autoconfigure;

import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.listener.EndpointRegistrations;
import io.quorumlock.spring.listener.RoleContainers;
import io.quorumlock.spring.method.AnnotatedMethodScanner;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Configures what the support for Kafka, RabbitMQ and JMS has in common. An application
 * without a message broker does not import it.
 */
@Configuration(proxyBeanMethods = false)
class BrokerConfiguration {

	@Bean
	EndpointRegistrations lockEndpointRegistrations(RoleContainers containers,
			ObjectProvider<AnnotatedMethodScanner> scanner, ConfigurableApplicationContext context) {
		return new EndpointRegistrations(containers,
				AnnotatedMethodConfiguration.leaderReader(context.getEnvironment(), context.getBeanFactory()), () -> {
					scanner.getObject().scan();
					return !scanner.getObject().inspection(LeaderInspection.class).roles().isEmpty();
				}, context);
	}

}
