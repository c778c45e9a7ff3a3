package io.quorumlock.spring.autoconfigure;

import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.listener.EndpointRegistrations;
import io.quorumlock.spring.listener.RoleContainers;
import io.quorumlock.spring.method.AnnotatedMethodScanner;
import io.quorumlock.spring.method.job.JobSupport;
import io.quorumlock.spring.schedule.run.JobCoordinator;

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

	@Bean("io.quorumlock.lockEndpointRegistrations")
	EndpointRegistrations lockEndpointRegistrations(RoleContainers containers,
			ObjectProvider<AnnotatedMethodScanner> scanner, ObjectProvider<JobCoordinator> coordinator,
			ConfigurableApplicationContext context) {
		JobSupport jobs = JobConfiguration.support(context.getBeanFactory(), coordinator::getObject);
		return new EndpointRegistrations(containers,
				AnnotatedMethodConfiguration.leaderReader(context.getEnvironment(), jobs), () -> {
					scanner.getObject().scan();
					return !scanner.getObject().inspection(LeaderInspection.class).roles().isEmpty();
				}, context);
	}

}
