package io.quorumlock.spring.listener;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.listener.LeaderContainers;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Patience;
import io.quorumlock.testkit.RabbitBroker;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;

import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.rabbit.retry.MessageRecoverer;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.rabbitmq.autoconfigure.RabbitAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link RabbitListeners}. */
@Installed(RabbitBroker.PROGRAM)
class RabbitListenersTests extends AbstractBrokerTests {

	@Override
	ApplicationContextRunner withBroker(ApplicationContextRunner runner) {
		return runner.withConfiguration(AutoConfigurations.of(RabbitAutoConfiguration.class))
			.withBean(Queue.class, () -> new Queue(this.queue))
			.withPropertyValues(RabbitBroker.shared().properties())
			// A listener that throws loses its message with these
			.withPropertyValues("spring.rabbitmq.listener.simple.default-requeue-rejected=false",
					"spring.rabbitmq.listener.direct.default-requeue-rejected=false");
	}

	@Override
	Class<?> listener() {
		return Orders.class;
	}

	@Override
	ApplicationContextRunner withoutAutoStartup(ApplicationContextRunner runner) {
		return runner.withPropertyValues("auto=false");
	}

	@Override
	void send(ApplicationContext context, String... messages) {
		context.getBean(AmqpAdmin.class).declareQueue(new Queue(this.queue));
		List.of(messages)
			.forEach((message) -> context.getBean(RabbitTemplate.class).convertAndSend(this.queue, message));
	}

	@Override
	RabbitListenerEndpointRegistry registry(ApplicationContext context) {
		return context.getBean(RabbitListenerEndpointRegistry.class);
	}

	@Override
	Collection<? extends SmartLifecycle> containers(ApplicationContext context) {
		return registry(context).getListenerContainers();
	}

	@Test
	void listenerOnAClassFollowsTheLeader() {
		backlogWaitsForTheLeader(application(OnClass.class));
	}

	@Test
	void containerThatTheApplicationIsStillStoppingAtAHandOverStaysStopped() {
		CompletableFuture<Void> begun = new CompletableFuture<>();
		CompletableFuture<Void> done = new CompletableFuture<>();
		this.inbox.during = (message) -> {
			begun.complete(null);
			done.join();
		};
		lead();
		application(Orders.class).run((context) -> {
			AbstractMessageListenerContainer container = (AbstractMessageListenerContainer) containers(context)
				.iterator()
				.next();
			container.setShutdownTimeout(Patience.MILLIS);
			send(context, "1");
			Await.until("the message arrives", begun::isDone);
			try (Warnings warnings = new Warnings(ContainerControl.class)) {
				CompletableFuture<Void> stopped = CompletableFuture.runAsync(container::stop);
				Await.until("the stop is noticed while it blocks", () -> !warnings.messages().isEmpty());
				this.election.led.clear();
				done.complete(null);
				stopped.join();
			}
			FakeContainer other = new FakeContainer();
			context.getBean(LeaderContainers.class).add("orders", other);
			lead();
			Await.until("another container of the role runs", other::isRunning);
			assertThat(container.isRunning()).isFalse();
		});
	}

	@Test
	void directContainerKeepsTheMessage() {
		messageSurvivesTheLossOfTheRole(
				application(Orders.class).withPropertyValues("spring.rabbitmq.listener.type=direct"));
	}

	@Test
	void batchSurvivesTheLossOfTheRole() {
		messageSurvivesTheLossOfTheRole(application(Batches.class).withPropertyValues(
				"spring.rabbitmq.listener.simple.consumer-batch-enabled=true",
				"spring.rabbitmq.listener.simple.batch-size=1"));
	}

	@Test
	void recovererCannotAcknowledgeTheMessage() {
		messageSurvivesTheLossOfTheRole(withRetries((message, cause) -> {
		}));
	}

	@Test
	void retriesOfTheApplicationStillApply() {
		ordinaryFailureIsGivenUp(withRetries(
				(message, cause) -> this.inbox.givenUp.add(new String(message.getBody(), StandardCharsets.UTF_8))));
	}

	@Test
	void acknowledgeModeNoneCausesAWarning() {
		assertThat(warningsOf(
				application(Orders.class).withPropertyValues("spring.rabbitmq.listener.simple.acknowledge-mode=none")))
			.singleElement()
			.asString()
			.contains("Orders.on(String) loses its prefetched messages");
	}

	private ApplicationContextRunner withRetries(MessageRecoverer recoverer) {
		return application(Orders.class).withBean(MessageRecoverer.class, () -> recoverer)
			.withPropertyValues("spring.rabbitmq.listener.simple.retry.enabled=true",
					"spring.rabbitmq.listener.simple.retry.initial-interval=1ms");
	}

	static class Orders {

		private final Inbox inbox;

		Orders(Inbox inbox) {
			this.inbox = inbox;
		}

		@LeaderOnly("orders")
		@RabbitListener(queues = "${queue}", autoStartup = "${auto:true}")
		void on(String message) {
			this.inbox.handle(message);
		}

	}

	static class Batches {

		private final Inbox inbox;

		Batches(Inbox inbox) {
			this.inbox = inbox;
		}

		@LeaderOnly("orders")
		@RabbitListener(queues = "${queue}")
		void on(List<String> messages) {
			messages.forEach(this.inbox::handle);
		}

	}

	@LeaderOnly("orders")
	@RabbitListener(id = "orders", queues = "${queue}")
	static class OnClass {

		private final Inbox inbox;

		OnClass(Inbox inbox) {
			this.inbox = inbox;
		}

		@RabbitHandler
		void on(String message) {
			this.inbox.handle(message);
		}

	}

}
