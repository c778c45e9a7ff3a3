package io.quorumlock.verification.listeners;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

import io.quorumlock.LockManager;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import io.quorumlock.spring.boot.RenamingExtension;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.leader.StoppedContainer;
import io.quorumlock.spring.listener.RoleContainers;
import io.quorumlock.testkit.Await;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.RetryInterceptorBuilder;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.TaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.RETURNS_DEFAULTS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

/**
 * What happens if a later version of a messaging library lacks something. The libraries
 * are real, and their connections are mocks.
 */
@Tag("slow")
@ExtendWith(RenamingExtension.class)
class ChangedBrokerLibraryTests {

	private static final String KAFKA = "org.springframework.kafka., ";

	private static final String RABBIT = "org.springframework.amqp., ";

	private final FakeLeaderElection election = new FakeLeaderElection();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class))
		.withBean(LockManager.class, FakeLockManager::new)
		.withBean(LeaderElection.class, () -> this.election);

	@ParameterizedTest
	@CsvSource({ KAFKA + "getTransactionManager", KAFKA + "consumerFactory", KAFKA + "ConsumerStoppingEvent",
			KAFKA + "MultiMethodKafkaListenerEndpoint", KAFKA + "isInExpectedState", KAFKA + "isOutOfOrderCommit" })
	void kafkaListenerThatCannotBeGuardedIsAllThatIsLost(String prefix, String name) {
		assertOtherKafkaListenersRun();
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			kafka(KafkaOrders.class).run((context) -> {
				KafkaListenerEndpointRegistry registry = context.getBean(KafkaListenerEndpointRegistry.class);
				assertThat(registry.getListenerContainerIds()).containsExactly("plain");
				assertThat(registry.getListenerContainer("plain").isRunning()).isTrue();
				assertReported(context, warnings, name);
			});
		}
	}

	@ParameterizedTest
	@CsvSource(KAFKA + "EndpointHandlerMethod")
	void retryTopicsOfAListenerThatCannotBeGuardedGetNoContainers(String prefix, String name) {
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			kafka(RetriedOrders.class)
				.withBean("defaultRetryTopicKafkaTemplate", KafkaTemplate.class, () -> mock(KafkaTemplate.class))
				.withBean(TaskScheduler.class, () -> mock(TaskScheduler.class))
				.run((context) -> {
					assertThat(context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainerIds())
						.noneMatch((id) -> id.equals("orders") || id.contains("retry"));
					assertReported(context, warnings, name);
				});
		}
	}

	@ParameterizedTest
	@CsvSource(KAFKA + "setEndpointRegistry")
	void applicationFailsToStartIfItsListenerCannotBeHeldBack(String prefix, String name) {
		assertOtherKafkaListenersRun();
		kafka(KafkaOrders.class).run((context) -> assertThat(context).getFailure()
			.hasStackTraceContaining("cannot keep the listeners")
			.hasStackTraceContaining(name));
	}

	@ParameterizedTest
	@CsvSource({ KAFKA + "registerListenerContainer, 0", KAFKA + "handleOne+handleAsyncFailure, 2",
			KAFKA + "listenerConsumer, 1" })
	void kafkaListenerFollowsItsRoleAndWarnsOfWhatIsLost(String prefix, String names, int count) {
		assertOtherKafkaListenersRun();
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			kafka(KafkaOrders.class).run((context) -> {
				KafkaListenerEndpointRegistry registry = context.getBean(KafkaListenerEndpointRegistry.class);
				assertThat(registry.getListenerContainer("orders").isRunning()).isFalse();
				this.election.led.add("orders");
				Await.until("the leader consumes", registry.getListenerContainer("orders")::isRunning);
			});
			assertWarnedOf(warnings, names, count);
		}
	}

	@ParameterizedTest
	@CsvSource(RABBIT + "adviceChain")
	void rabbitListenerThatCannotBeGuardedGetsNoContainer(String prefix, String name) {
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			this.runner.withUserConfiguration(Rabbit.class).run((context) -> {
				assertThat(context.getBean(RabbitListenerEndpointRegistry.class).getListenerContainerIds())
					.containsExactly("plain");
				assertReported(context, warnings, name);
			});
		}
	}

	@ParameterizedTest
	@CsvSource({ RABBIT + "nothingAtAll, 0", RABBIT + "forceStop+forceCloseChannel+shutdownTimeout+receiveTimeout, 4",
			RABBIT + "batchSize, 1", "io.quorumlock.spring.listener.RabbitRetry, OperationsInterceptor, 1" })
	void rabbitListenerWarnsOnceOfEachLoss(String prefix, String names, int count) {
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			for (int start = 0; start < 2; start++) {
				this.runner.withUserConfiguration(Rabbit.class)
					.run((context) -> assertThat(
							context.getBean(RabbitListenerEndpointRegistry.class).getListenerContainerIds())
						.contains("orders"));
			}
			assertWarnedOf(warnings, names, count);
		}
	}

	@ParameterizedTest
	@CsvSource("org.springframework.jms., isSessionTransacted")
	void jmsListenerThatCannotBeGuardedGetsNoContainer(String prefix, String name) {
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			this.runner.withUserConfiguration(Jms.class).run((context) -> {
				assertThat(context.getBean(JmsListenerEndpointRegistry.class).getListenerContainerIds())
					.containsExactly("plain");
				assertReported(context, warnings, name);
			});
		}
	}

	/** The application has a role, but none of its listeners has. */
	private void assertOtherKafkaListenersRun() {
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			kafka(Report.class).run((context) -> assertThat(
					context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainer("plain").isRunning())
				.isTrue());
			assertThat(warnings.messages()).isEmpty();
		}
	}

	private void assertReported(ApplicationContext context, Warnings warnings, String name) {
		assertThat(warnings.messages()).singleElement()
			.asString()
			.contains(".orders(", "does not start", name, IncompatibleLibraryWarning.REMEDY);
		RoleContainers containers = context.getBean(RoleContainers.class);
		assertThat(containers.stopped("orders")).isEmpty();
		this.election.led.add("orders");
		assertThat(containers.stopped("orders")).singleElement()
			.matches(StoppedContainer::failed)
			.extracting(StoppedContainer::name)
			.asString()
			.contains(".orders(", name);
	}

	private static void assertWarnedOf(Warnings warnings, String names, int count) {
		assertThat(warnings.messages()).hasSize(count)
			.allMatch((warning) -> warning.contains(IncompatibleLibraryWarning.REMEDY));
		if (count > 0) {
			assertThat(String.join("\n", warnings.messages())).contains(names.split("\\+"));
		}
	}

	private ApplicationContextRunner kafka(Class<?> bean) {
		return this.runner.withUserConfiguration(Kafka.class).withBean(bean);
	}

	@EnableKafka
	@Configuration(proxyBeanMethods = false)
	static class Kafka {

		@Bean
		@SuppressWarnings("unchecked")
		ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
			Consumer<String, String> idle = mock(Consumer.class, withSettings().stubOnly().defaultAnswer((call) -> {
				if (!call.getMethod().getName().equals("poll")) {
					return RETURNS_DEFAULTS.answer(call);
				}
				// Holds at any speed: it only keeps the consumer from spinning
				LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
				return ConsumerRecords.empty();
			}));
			ConcurrentKafkaListenerContainerFactory<String, String> factory;
			factory = new ConcurrentKafkaListenerContainerFactory<>();
			factory.setConsumerFactory(
					mock(ConsumerFactory.class, (call) -> call.getMethod().getName().equals("createConsumer") ? idle
							: RETURNS_DEFAULTS.answer(call)));
			return factory;
		}

		@KafkaListener(id = "plain", topics = "news")
		void plain(String message) {
		}

	}

	static class KafkaOrders {

		@LeaderOnly("orders")
		@KafkaListener(id = "orders", topics = "orders")
		public CompletableFuture<Void> orders(String message) {
			return CompletableFuture.completedFuture(null);
		}

	}

	static class RetriedOrders {

		@LeaderOnly("orders")
		@RetryableTopic(attempts = "2", autoCreateTopics = "false")
		@KafkaListener(id = "orders", topics = "orders")
		public void orders(String message) {
		}

	}

	static class Report {

		@LeaderOnly("orders")
		public void write() {
		}

	}

	@EnableRabbit
	@Configuration(proxyBeanMethods = false)
	static class Rabbit {

		@Bean
		static SimpleRabbitListenerContainerFactory rabbitListenerContainerFactory() {
			SimpleRabbitListenerContainerFactory factory = new SimpleRabbitListenerContainerFactory();
			factory.setConnectionFactory(mock(ConnectionFactory.class));
			factory.setAutoStartup(false);
			factory.setBatchSize(2);
			factory.setAdviceChain(RetryInterceptorBuilder.stateless().build());
			return factory;
		}

		@LeaderOnly("orders")
		@RabbitListener(id = "orders", queues = "orders")
		public void orders(String message) {
		}

		@RabbitListener(id = "plain", queues = "news")
		public void plain(String message) {
		}

	}

	@EnableJms
	@Configuration(proxyBeanMethods = false)
	static class Jms {

		@Bean
		static DefaultJmsListenerContainerFactory jmsListenerContainerFactory() {
			DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
			factory.setConnectionFactory(mock(jakarta.jms.ConnectionFactory.class));
			factory.setAutoStartup(false);
			return factory;
		}

		@LeaderOnly("orders")
		@JmsListener(id = "orders", destination = "orders")
		public void orders(String message) {
		}

		@JmsListener(id = "plain", destination = "news")
		public void plain(String message) {
		}

	}

}
