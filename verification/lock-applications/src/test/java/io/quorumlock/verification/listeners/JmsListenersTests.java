package io.quorumlock.verification.listeners;

import java.util.Collection;
import java.util.List;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.spring.listener.JmsListeners;
import io.quorumlock.testkit.ActiveMqBroker;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.activemq.autoconfigure.ActiveMQAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jms.autoconfigure.JmsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.annotation.JmsListenerConfigurer;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistrar;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.MethodJmsListenerEndpoint;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.messaging.handler.annotation.support.DefaultMessageHandlerMethodFactory;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link JmsListeners}, on ActiveMQ. */
@Tag("gate")
class JmsListenersTests extends AbstractBrokerTests {

	@Override
	ApplicationContextRunner withBroker(ApplicationContextRunner runner) {
		return runner
			.withConfiguration(AutoConfigurations.of(ActiveMQAutoConfiguration.class, JmsAutoConfiguration.class))
			.withPropertyValues(ActiveMqBroker.shared().properties())
			.withPropertyValues("spring.jms.listener.receive-timeout=50ms");
	}

	@Override
	Class<?> listener() {
		return Orders.class;
	}

	@Override
	ApplicationContextRunner withoutAutoStartup(ApplicationContextRunner runner) {
		return runner.withPropertyValues("spring.jms.listener.auto-startup=false");
	}

	@Override
	void send(ApplicationContext context, String... messages) {
		JmsTemplate template = new JmsTemplate(new ActiveMQConnectionFactory(ActiveMqBroker.shared().url()));
		List.of(messages).forEach((message) -> template.convertAndSend(this.queue, message));
	}

	@Override
	JmsListenerEndpointRegistry registry(ApplicationContext context) {
		return context.getBean(JmsListenerEndpointRegistry.class);
	}

	@Override
	Collection<? extends SmartLifecycle> containers(ApplicationContext context) {
		return registry(context).getListenerContainers();
	}

	@Test
	void handOverUsesUpNoDeliveryOfThePrefetchedMessages() {
		handOverLeavesTheOtherMessages((application) -> application.withPropertyValues("spring.activemq.broker-url="
				+ ActiveMqBroker.shared().url() + "?jms.redeliveryPolicy.maximumRedeliveries=0"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void listenerIsInterruptedOnlyIfItCannotAcknowledge(boolean transacted) {
		assertThat(isInterruptedByALoss(application(WithSession.class).withPropertyValues(
				"spring.jms.listener.session.transacted=" + transacted,
				"spring.jms.listener.session.acknowledge-mode=client")))
			.isEqualTo(transacted);
	}

	@ParameterizedTest
	@ValueSource(classes = { Orders.class, WithMessage.class })
	void listenerThatSeesOnlyThePayloadCannotAcknowledge(Class<?> listener) {
		assertThat(isInterruptedByALoss(application(listener).withPropertyValues(
				"spring.jms.listener.session.transacted=false", "spring.jms.listener.session.acknowledge-mode=client")))
			.isEqualTo(listener == Orders.class);
	}

	@Test
	void fallbackDoesNotSwallowAMessage() {
		messageSurvivesTheLossOfTheRole(application(WithFallback.class));
	}

	@Test
	void endpointThatIsRegisteredInCodeFollowsTheLeader() {
		messageSurvivesTheLossOfTheRole(application(WithoutAnnotation.class).withBean(InCode.class, this.queue));
	}

	@Test
	void registrarStillFindsTheContainers() {
		application(WithoutAnnotation.class).withBean(InCode.class, this.queue)
			.run((context) -> assertThat(
					context.getBean(InCode.class).registrar.getEndpointRegistry().getListenerContainer("in-code"))
				.isNotNull()
				.isSameAs(registry(context).getListenerContainer("in-code")));
	}

	@Test
	void onlyTheAnnotatedListenersOfABeanWaitForTheLeader() {
		application(Mixed.class).run((context) -> assertThat(registry(context).getListenerContainerIds())
			.containsExactlyInAnyOrder("first", "second", "everywhere")
			.filteredOn((id) -> registry(context).getListenerContainer(id).isRunning())
			.containsExactly("everywhere"));
	}

	@Test
	void sessionWithoutATransactionCausesAWarning() {
		ApplicationContextRunner application = application(Orders.class)
			.withPropertyValues("spring.jms.listener.session.transacted=false");
		assertThat(warningsOf(application)).singleElement()
			.asString()
			.contains("Orders.on(String) can lose a message", "spring.jms.listener.session.transacted=true");
		assertThat(warningsOf(application.withPropertyValues("spring.jms.listener.session.acknowledge-mode=client")))
			.isEmpty();
	}

	@Test
	void cachedConsumersCauseAWarning() {
		assertThat(warningsOf(application(Orders.class).withUserConfiguration(Caching.class)
			.withPropertyValues("spring.jms.cache.consumers=true"))).singleElement()
			.asString()
			.contains("CachingConnectionFactory", "ConnectionFactoryUnwrapper.unwrapCaching(connectionFactory)");
	}

	static class WithoutAnnotation {

		final Inbox inbox;

		WithoutAnnotation(Inbox inbox) {
			this.inbox = inbox;
		}

		@LeaderOnly("orders")
		void on(String message) {
			this.inbox.handle(message);
		}

	}

	static class Orders extends WithoutAnnotation {

		Orders(Inbox inbox) {
			super(inbox);
		}

		@Override
		@LeaderOnly("orders")
		@JmsListener(destination = "${queue}")
		void on(String message) {
			this.inbox.handle(message);
		}

	}

	static class WithFallback extends WithoutAnnotation {

		WithFallback(Inbox inbox) {
			super(inbox);
		}

		@Override
		@LeaderOnly(role = "orders", onFollower = OnFollower.THROW, fallbackMethod = "ignore")
		@JmsListener(destination = "${queue}")
		void on(String message) {
			this.inbox.handle(message);
		}

		void ignore(String message) {
			this.inbox.givenUp.add(message);
		}

	}

	static class Mixed {

		@LeaderOnly("orders")
		@JmsListener(id = "first", destination = "${queue}-1")
		@JmsListener(id = "second", destination = "${queue}-2")
		void onLeader(String message) {
		}

		@JmsListener(id = "everywhere", destination = "${queue}")
		void everywhere(String message) {
		}

	}

	static class WithSession {

		private final Inbox inbox;

		WithSession(Inbox inbox) {
			this.inbox = inbox;
		}

		@LeaderOnly("orders")
		@JmsListener(destination = "${queue}")
		void on(String message, Session session) {
			this.inbox.handle(message);
		}

	}

	static class WithMessage {

		private final Inbox inbox;

		WithMessage(Inbox inbox) {
			this.inbox = inbox;
		}

		@LeaderOnly("orders")
		@JmsListener(destination = "${queue}")
		void on(TextMessage message) throws JMSException {
			this.inbox.handle(message.getText());
		}

	}

	static class InCode implements JmsListenerConfigurer, ApplicationContextAware {

		private final String queue;

		private ApplicationContext context;

		JmsListenerEndpointRegistrar registrar;

		InCode(String queue) {
			this.queue = queue;
		}

		@Override
		public void setApplicationContext(ApplicationContext context) {
			this.context = context;
		}

		@Override
		public void configureJmsListeners(JmsListenerEndpointRegistrar registrar) {
			this.registrar = registrar;
			DefaultMessageHandlerMethodFactory methods = new DefaultMessageHandlerMethodFactory();
			methods.afterPropertiesSet();
			MethodJmsListenerEndpoint endpoint = new MethodJmsListenerEndpoint();
			endpoint.setId("in-code");
			endpoint.setDestination(this.queue);
			endpoint.setBean(this.context.getBean(WithoutAnnotation.class));
			endpoint.setMethod(ReflectionUtils.findMethod(WithoutAnnotation.class, "on", String.class));
			endpoint.setMessageHandlerMethodFactory(methods);
			registrar.registerEndpoint(endpoint);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Caching {

		@Bean
		DefaultJmsListenerContainerFactory jmsListenerContainerFactory(ConnectionFactory connections) {
			DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
			factory.setConnectionFactory(connections);
			factory.setSessionTransacted(true);
			return factory;
		}

	}

}
