package io.quorumlock.verification.listeners;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.leader.StoppedContainer;
import io.quorumlock.spring.listener.ContainerProbe;
import io.quorumlock.spring.listener.KafkaListeners;
import io.quorumlock.spring.listener.RoleContainers;
import io.quorumlock.spring.method.InvalidAnnotationException;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.KafkaBroker;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.event.ConsumerStoppingEvent;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;
import org.springframework.kafka.listener.ManualAckListenerErrorHandler;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.util.Assert;
import org.springframework.util.backoff.FixedBackOff;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link KafkaListeners} and {@link KafkaErrorHandling}. */
@Installed(KafkaBroker.PROGRAM)
class KafkaListenersTests extends AbstractBrokerTests {

	private static final FixedBackOff NO_RETRY = new FixedBackOff(0, 0);

	@Override
	ApplicationContextRunner withBroker(ApplicationContextRunner runner) {
		return runner.withConfiguration(AutoConfigurations.of(KafkaAutoConfiguration.class))
			.withPropertyValues(KafkaBroker.shared().properties())
			.withPropertyValues("spring.kafka.consumer.group-id=" + this.queue,
					"spring.kafka.consumer.auto-offset-reset=earliest", "spring.kafka.consumer.fetch-max-wait=20ms");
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
		try (KafkaProducer<String, String> producer = new KafkaProducer<>(
				Map.of("bootstrap.servers", KafkaBroker.shared().bootstrapServers()), new StringSerializer(),
				new StringSerializer())) {
			List<Future<RecordMetadata>> sent = Stream.of(messages)
				.map((message) -> producer.send(new ProducerRecord<>(this.queue, message)))
				.toList();
			assertThat(sent).allSatisfy((each) -> assertThat(each).succeedsWithin(TestTimeouts.LIMIT));
		}
	}

	@Override
	KafkaListenerEndpointRegistry registry(ApplicationContext context) {
		return context.getBean(KafkaListenerEndpointRegistry.class);
	}

	@Override
	Collection<? extends SmartLifecycle> containers(ApplicationContext context) {
		return registry(context).getListenerContainers();
	}

	@Override
	boolean takesMessages(SmartLifecycle container) {
		return ContainerProbe.takesRecords(container);
	}

	@Test
	void listenerOnAClassFollowsTheLeader() {
		messageSurvivesTheLossOfTheRole(givingUp(application(OnClass.class), true));
	}

	@Test
	void handlersOfOneListenerCannotHaveDifferentRoles() {
		application(TwoRoles.class).run((context) -> assertThat(context).getFailure()
			.isInstanceOf(InvalidAnnotationException.class)
			.hasMessageContaining("cannot follow all of the roles [orders, refunds]"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void errorHandlerOfTheContainerCannotGiveTheRecordUp(boolean seeks) {
		messageSurvivesTheLossOfTheRole(givingUp(application(Orders.class), seeks));
	}

	@Test
	void errorHandlerOfTheContainerStillSeesOtherFailures() {
		ordinaryFailureIsGivenUp(givingUp(application(Orders.class), true));
	}

	@Test
	void errorHandlerOfTheListenerCannotGiveTheRecordUp() {
		messageSurvivesTheLossOfTheRole(withErrorHandlerOf(Orders.class));
	}

	@Test
	void errorHandlerOfTheListenerStillSeesOtherFailures() {
		ordinaryFailureIsGivenUp(withErrorHandlerOf(Orders.class));
	}

	@Test
	void batchSurvivesTheLossOfTheRole() {
		messageSurvivesTheLossOfTheRole(givingUp(application(Batches.class), true));
	}

	@Test
	void recordOfAnAsynchronousListenerSurvivesTheLossOfTheRole() {
		messageSurvivesTheLossOfTheRole(givingUp(application(Asynchronous.class), true));
	}

	@Test
	void errorHandlerOfAnAsynchronousListenerCannotGiveTheRecordUp() {
		messageSurvivesTheLossOfTheRole(withErrorHandlerOf(Asynchronous.class));
	}

	@Test
	void errorHandlerThatAcknowledgesManuallyCanLeaveARecordToTheNextLeader() {
		AtomicBoolean hasFailed = new AtomicBoolean();
		ManualAckListenerErrorHandler handler = (message, exception, consumer, acknowledgment) -> {
			hasFailed.set(true);
			return null;
		};
		this.inbox.during = once("1", () -> {
			throw new IllegalStateException("A passing failure");
		});
		lead();
		application(Asynchronous.class).withPropertyValues("handler=manual")
			.withBean("manual", KafkaListenerErrorHandler.class, () -> handler)
			.run((context) -> {
				send(context, "1");
				Await.until("the record has failed", hasFailed::get);
				this.election.led.clear();
				Await.until("the containers have stopped", this.election.permits::isEmpty);
				lead();
				awaitHandled("1");
			});
	}

	@Test
	void processorAfterARollbackCannotGiveTheRecordUp() {
		messageSurvivesTheLossOfTheRole(application(Orders.class)
			.withPropertyValues("spring.kafka.producer.transaction-id-prefix=" + this.queue)
			.withBean(AfterRollbackProcessor.class,
					() -> new DefaultAfterRollbackProcessor<Object, Object>(this::giveUp, NO_RETRY)));
	}

	@Test
	void retryTopicsFollowTheLeaderToo() {
		application(Retried.class).withBean(TaskScheduler.class, ThreadPoolTaskScheduler::new).run((context) -> {
			// The remaining one is Spring's own listener for the dead letters
			assertThat(containers(context)).hasSize(3).filteredOn(SmartLifecycle::isRunning).hasSize(1);
			lead();
			Await.until("all containers run", () -> containers(context).stream().allMatch(SmartLifecycle::isRunning));
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void batchSurvivesTheLossOfTheRoleInItsLastRetry(boolean seeks) {
		DefaultErrorHandler handler = new DefaultErrorHandler(this::giveUp, new FixedBackOff(0, 1));
		handler.setSeekAfterError(seeks);
		messageSurvivesTheLossOfTheRoleInItsLastRetry(
				application(Batches.class).withBean(CommonErrorHandler.class, () -> handler));
	}

	@Test
	void recordSurvivesTheLossOfTheRoleInItsLastRetry() {
		messageSurvivesTheLossOfTheRoleInItsLastRetry(application(Orders.class).withBean(CommonErrorHandler.class,
				() -> new DefaultErrorHandler(this::giveUp, new FixedBackOff(0, 1))));
	}

	@Test
	void asynchronousRecordSurvivesTheLossOfTheRoleInItsLastRetryTopic() {
		messageSurvivesTheLossOfTheRoleInItsLastRetry(withRetryTopic());
	}

	/**
	 * The consumer is busy with record 2, so it has not yet seen the failure of record 1.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void asynchronousFailureJustBeforeTheRoleEndsReachesItsRetryTopic(boolean planned) {
		this.inbox.during = once("1", () -> {
			throw new IllegalStateException("A passing failure");
		});
		withRetryTopic().run((context) -> {
			AtomicBoolean ended = new AtomicBoolean();
			this.inbox.before = once("2", () -> {
				this.election.led.clear();
				if (!planned) {
					lose(ended);
				}
				probe(context).follow();
				ended.set(true);
			});
			send(context, "1", "2");
			lead();
			Await.until("the role has ended", () -> ended.get() && this.election.permits.isEmpty());
			lead();
			awaitHandled("1", "2");
		});
	}

	@Test
	void asynchronousListenerGoesOnAfterFailuresHaveBeenGivenUp() {
		this.inbox.before = (message) -> Assert.state(!message.equals("thrown"), "A bad message");
		this.inbox.during = (message) -> Assert.state(!message.equals("returned"), "A bad message");
		lead();
		withRetryTopic().run((context) -> {
			// Without asyncAcks, Spring for Apache Kafka 4.2 stalls after a thrown
			// exception even without locks
			boolean asyncAcks = registry(context).getListenerContainers()
				.stream()
				.anyMatch((container) -> container.getContainerProperties().isAsyncAcks());
			for (int round = 1; round <= 2; round++) {
				int failures = 2 * round;
				send(context, asyncAcks ? "thrown" : "returned", "returned", "good " + round);
				awaitHandled("good " + round);
				Await.until("the bad messages are given up", () -> this.inbox.givenUp,
						(seen) -> seen.size() == failures);
			}
		});
	}

	@Test
	void asynchronousFailureDuringAHandOverIsLeftToTheNextLeader() {
		CompletableFuture<Void> stopping = new CompletableFuture<>();
		withRetryTopic().run((context) -> {
			context.getSourceApplicationContext().addApplicationListener((event) -> {
				if (event instanceof ConsumerStoppingEvent stop
						&& stop.getPartitions().contains(new TopicPartition(this.queue, 0))) {
					stopping.completeExceptionally(new IllegalStateException("A passing failure"));
				}
			});
			context.getBean(RetriedAsynchronously.class).beginAfter(() -> {
				this.election.led.clear();
				return stopping;
			});
			send(context, "1");
			lead();
			Await.until("the role has ended", () -> stopping.isDone() && this.election.permits.isEmpty());
			context.getBean(RetriedAsynchronously.class).beginAfter(RetriedAsynchronously.AT_ONCE);
			lead();
			awaitHandled("1");
		});
	}

	@ParameterizedTest
	@CsvSource({ "batch, true", "manual, false", "manual_immediate, false" })
	void listenerIsInterruptedOnlyIfItCannotAcknowledge(String mode, boolean interrupted) {
		assertThat(isInterruptedByALoss(
				application(Orders.class).withPropertyValues("spring.kafka.listener.ack-mode=" + mode)))
			.isEqualTo(interrupted);
	}

	@Test
	void topicComesFromAGetterOfALeaderOnlyClass() {
		backlogWaitsForTheLeader(application(WithGetter.class));
	}

	@Test
	void containerThatItsErrorHandlerStopsIsReportedAsFailed() {
		this.inbox.during = (message) -> {
			throw new IllegalStateException("A bad message");
		};
		lead();
		application(Orders.class).withBean(CommonErrorHandler.class, CommonContainerStoppingErrorHandler::new)
			.run((context) -> {
				send(context, "1");
				Await.until("the failure is reported",
						() -> context.getBean(RoleContainers.class)
							.stopped("orders")
							.stream()
							.anyMatch(StoppedContainer::failed));
			});
	}

	@Test
	void automaticCommitsCauseAWarning() {
		assertThat(warningsOf(
				application(Orders.class).withPropertyValues("spring.kafka.consumer.enable-auto-commit=true")))
			.singleElement()
			.asString()
			.contains("Orders.on(String) can lose records", "enable-auto-commit=false");
	}

	@Test
	void missingGroupStillStopsTheApplication() {
		application(Orders.class).withPropertyValues("spring.kafka.consumer.group-id=")
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("No group.id found"));
	}

	private ApplicationContextRunner withRetryTopic() {
		return application(RetriedAsynchronously.class).withBean(TaskScheduler.class, ThreadPoolTaskScheduler::new)
			.withPropertyValues("spring.kafka.listener.poll-timeout=100ms");
	}

	private void giveUp(ConsumerRecord<?, ?> failed, Exception cause) {
		this.inbox.givenUp.add((String) failed.value());
	}

	private ApplicationContextRunner givingUp(ApplicationContextRunner application, boolean seeks) {
		DefaultErrorHandler handler = new DefaultErrorHandler(this::giveUp, NO_RETRY);
		handler.setSeekAfterError(seeks);
		return application.withBean(CommonErrorHandler.class, () -> handler);
	}

	private ApplicationContextRunner withErrorHandlerOf(Class<?> listener) {
		return application(listener).withPropertyValues("handler=swallow")
			.withBean("swallow", KafkaListenerErrorHandler.class, () -> (message, exception) -> {
				this.inbox.givenUp.add((String) message.getPayload());
				return null;
			});
	}

	abstract static class Listener {

		final Inbox inbox;

		Listener(Inbox inbox) {
			this.inbox = inbox;
		}

	}

	static class Orders extends Listener {

		Orders(Inbox inbox) {
			super(inbox);
		}

		@LeaderOnly("orders")
		@KafkaListener(topics = "${queue}", autoStartup = "${auto:true}", errorHandler = "${handler:}")
		void on(String message) {
			this.inbox.handle(message);
		}

	}

	static class Batches extends Listener {

		Batches(Inbox inbox) {
			super(inbox);
		}

		@LeaderOnly("orders")
		@KafkaListener(topics = "${queue}", batch = "true")
		void on(List<String> messages) {
			messages.forEach(this.inbox::handle);
		}

	}

	static class Asynchronous extends Listener {

		Asynchronous(Inbox inbox) {
			super(inbox);
		}

		@LeaderOnly("orders")
		@KafkaListener(topics = "${queue}", properties = "max.poll.records=1", errorHandler = "${handler:}")
		CompletableFuture<Void> on(String message) {
			return CompletableFuture.runAsync(() -> this.inbox.handle(message));
		}

	}

	@KafkaListener(id = "orders", idIsGroup = false, topics = "${queue}")
	static class OnClass extends Listener {

		OnClass(Inbox inbox) {
			super(inbox);
		}

		@LeaderOnly("orders")
		@KafkaHandler
		void on(String message) {
			this.inbox.handle(message);
		}

	}

	@KafkaListener(topics = "${queue}")
	static class TwoRoles {

		@LeaderOnly("orders")
		@KafkaHandler
		void on(String message) {
		}

		@LeaderOnly("refunds")
		@KafkaHandler
		void on(Integer message) {
		}

	}

	static class RetriedAsynchronously extends Listener {

		static final Supplier<CompletableFuture<Void>> AT_ONCE = () -> CompletableFuture.completedFuture(null);

		private volatile Supplier<CompletableFuture<Void>> begin = AT_ONCE;

		RetriedAsynchronously(Inbox inbox) {
			super(inbox);
		}

		void beginAfter(Supplier<CompletableFuture<Void>> signal) {
			this.begin = signal;
		}

		@LeaderOnly("orders")
		@RetryableTopic(attempts = "2")
		@KafkaListener(topics = "${queue}")
		CompletableFuture<Void> on(String message) {
			return this.begin.get().thenRun(() -> this.inbox.handle(message));
		}

		@DltHandler
		void giveUp(String message) {
			this.inbox.givenUp.add(message);
		}

	}

	@LeaderOnly("orders")
	public static class WithGetter extends Listener {

		private final String topic;

		WithGetter(Inbox inbox, Environment environment) {
			super(inbox);
			this.topic = environment.getProperty("queue");
		}

		public String getTopic() {
			return this.topic;
		}

		@KafkaListener(topics = "#{__listener.topic}")
		public void on(String message) {
			this.inbox.handle(message);
		}

	}

	static class Retried {

		@LeaderOnly("orders")
		@RetryableTopic(attempts = "2")
		@KafkaListener(topics = "${queue}")
		void on(String message) {
		}

	}

}
