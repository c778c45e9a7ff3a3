package io.quorumlock.spring.autoconfigure;

import io.quorumlock.spring.listener.EndpointRegistrations;
import io.quorumlock.spring.listener.JmsListeners;
import io.quorumlock.spring.listener.KafkaListeners;
import io.quorumlock.spring.listener.RabbitListeners;
import io.quorumlock.spring.listener.RegistryLifecycle;
import io.quorumlock.spring.listener.RoleContainers;

import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jms.config.JmsListenerEndpointRegistry;

/**
 * The configurations that run the listener containers of each message broker only on the
 * leader. They are imported one by one, so that an application without a broker gets no
 * bean from here.
 */
final class ListenerConfiguration {

	private ListenerConfiguration() {
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = "org.springframework.kafka.annotation.KafkaListenerConfigurer")
	@Import(BrokerConfiguration.class)
	static class KafkaConfiguration {

		@Bean("io.quorumlock.lockKafkaListeners")
		KafkaListeners lockKafkaListeners(EndpointRegistrations registrations, BeanFactory beans) {
			return new KafkaListeners(registrations, beans);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = "org.springframework.amqp.rabbit.annotation.RabbitListenerConfigurer")
	@Import(BrokerConfiguration.class)
	static class RabbitConfiguration {

		@Bean("io.quorumlock.lockRabbitListeners")
		RabbitListeners lockRabbitListeners(EndpointRegistrations registrations) {
			return new RabbitListeners(registrations);
		}

		@Bean("io.quorumlock.lockRabbitRegistryLifecycle")
		static RegistryLifecycle<?> lockRabbitRegistryLifecycle(ObjectProvider<RoleContainers> containers) {
			return new RegistryLifecycle<>(RabbitListenerEndpointRegistry.class,
					(registry) -> registry.getListenerContainers(), containers::getObject);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = { "org.springframework.jms.annotation.JmsListenerConfigurer", "jakarta.jms.Session" })
	@Import(BrokerConfiguration.class)
	static class JmsConfiguration {

		@Bean("io.quorumlock.lockJmsListeners")
		JmsListeners lockJmsListeners(EndpointRegistrations registrations) {
			return new JmsListeners(registrations);
		}

		@Bean("io.quorumlock.lockJmsRegistryLifecycle")
		static RegistryLifecycle<?> lockJmsRegistryLifecycle(ObjectProvider<RoleContainers> containers) {
			return new RegistryLifecycle<>(JmsListenerEndpointRegistry.class,
					(registry) -> registry.getListenerContainers(), containers::getObject);
		}

	}

}
