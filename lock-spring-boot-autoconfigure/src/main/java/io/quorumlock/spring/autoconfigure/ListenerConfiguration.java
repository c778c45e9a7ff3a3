package io.quorumlock.spring.autoconfigure;

import java.time.Duration;
import java.util.function.Function;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.leader.RoleCampaigns;
import io.quorumlock.spring.listener.EndpointRegistrations;
import io.quorumlock.spring.listener.JmsListeners;
import io.quorumlock.spring.listener.KafkaListeners;
import io.quorumlock.spring.listener.ListenerRuntimeHints;
import io.quorumlock.spring.listener.RabbitListeners;
import io.quorumlock.spring.listener.RegistryLifecycle;
import io.quorumlock.spring.listener.RoleContainers;
import io.quorumlock.spring.listener.UnmanagedListenerCheck;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.context.LifecycleProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.jms.config.JmsListenerEndpointRegistry;

/**
 * Configures the beans that run the containers of message listeners only on the leader.
 */
@Configuration(proxyBeanMethods = false)
@ImportRuntimeHints(ListenerRuntimeHints.class)
class ListenerConfiguration {

	@Bean
	RoleContainers lockLeaderContainers(ObjectProvider<LeaderElection> election,
			ObjectProvider<LeaderInspection> inspection, ObjectProvider<RoleCampaigns> campaigns,
			ObjectProvider<LockSettings> settings, ObjectProvider<LifecycleProperties> lifecycle,
			ApplicationContext context, TimeSource time) {
		Function<String, Duration> shutdownTimeouts = (role) -> {
			Duration drain = settings.getObject().roles(inspection.getObject()::roles).apply(role).drainTimeout();
			Duration phase = lifecycle.getIfAvailable(LifecycleProperties::new).getTimeoutPerShutdownPhase();
			return (phase.compareTo(drain) < 0) ? phase : drain;
		};
		return new RoleContainers(election::getObject, shutdownTimeouts, (role) -> {
			inspection.getObject().addRole(role);
			campaigns.getObject().update();
		}, context, time);
	}

	@Bean
	UnmanagedListenerCheck lockUnmanagedListenerCheck(LeaderInspection inspection, RoleContainers containers,
			ApplicationContext context) {
		return new UnmanagedListenerCheck(inspection, containers, context);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = "org.springframework.kafka.annotation.KafkaListenerConfigurer")
	@Import(BrokerConfiguration.class)
	static class KafkaConfiguration {

		@Bean
		KafkaListeners lockKafkaListeners(EndpointRegistrations registrations, BeanFactory beans) {
			return new KafkaListeners(registrations, beans);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = "org.springframework.amqp.rabbit.annotation.RabbitListenerConfigurer")
	@Import(BrokerConfiguration.class)
	static class RabbitConfiguration {

		@Bean
		RabbitListeners lockRabbitListeners(EndpointRegistrations registrations) {
			return new RabbitListeners(registrations);
		}

		@Bean
		static RegistryLifecycle<?> lockRabbitRegistryLifecycle(ObjectProvider<RoleContainers> containers) {
			return new RegistryLifecycle<>(RabbitListenerEndpointRegistry.class,
					(registry) -> registry.getListenerContainers(), containers::getObject);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = { "org.springframework.jms.annotation.JmsListenerConfigurer", "jakarta.jms.Session" })
	@Import(BrokerConfiguration.class)
	static class JmsConfiguration {

		@Bean
		JmsListeners lockJmsListeners(EndpointRegistrations registrations) {
			return new JmsListeners(registrations);
		}

		@Bean
		static RegistryLifecycle<?> lockJmsRegistryLifecycle(ObjectProvider<RoleContainers> containers) {
			return new RegistryLifecycle<>(JmsListenerEndpointRegistry.class,
					(registry) -> registry.getListenerContainers(), containers::getObject);
		}

	}

}
