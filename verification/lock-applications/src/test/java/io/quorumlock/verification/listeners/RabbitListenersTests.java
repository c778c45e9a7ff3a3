package io.quorumlock.verification.listeners;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import com.rabbitmq.client.Channel;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.PauseReason;
import io.quorumlock.listener.LeaderContainers;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.StoreChoiceAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.leader.StoppedContainer;
import io.quorumlock.spring.listener.ContainerProbe;
import io.quorumlock.spring.listener.FakeContainer;
import io.quorumlock.spring.listener.RabbitListeners;
import io.quorumlock.spring.listener.RoleContainers;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RabbitBroker;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.BaseRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.api.RabbitListenerErrorHandler;
import org.springframework.amqp.rabbit.retry.MessageRecoverer;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleProperties;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.rabbitmq.autoconfigure.RabbitAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.util.ObjectUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link RabbitListeners}. */
@Installed(RabbitBroker.PROGRAM)
class RabbitListenersTests extends AbstractBrokerTests {

	private static final String[] FETCHED = { "1", "2", "3", "4", "5" };

	private Queue declared = new Queue(this.queue);

	/** Lets the listener go on after {@link #fetchAndHold}. */
	private final CompletableFuture<Void> released = new CompletableFuture<>();

	@Override
	ApplicationContextRunner withBroker(ApplicationContextRunner runner) {
		return runner.withConfiguration(AutoConfigurations.of(RabbitAutoConfiguration.class))
			.withBean(Queue.class, () -> this.declared)
			.withPropertyValues(RabbitBroker.shared().properties())
			.withPropertyValues("lock.leader.drain-timeout=" + TestTimeouts.MILLIS + "ms")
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
		context.getBean(AmqpAdmin.class).declareQueue(this.declared);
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

	@Override
	void awaitHandOver(ApplicationContext context) {
		probe(context).follow();
	}

	/** RabbitMQ's containers can be set to leave their other messages. */
	@Test
	@Override
	void handOverWaitsForThePresentMessageAndLeavesTheOthers() {
		handOverLeavesTheOtherMessages(
				(application) -> application.withPropertyValues("spring.rabbitmq.listener.simple.force-stop=true"));
	}

	@ParameterizedTest
	@MethodSource("listeners")
	void handOverFinishesWhatWasFetchedAndFetchesNoMore(String type, Class<?> listener) {
		this.declared = QueueBuilder.durable(this.queue).quorum().deliveryLimit(0).build();
		application(type, listener).run((context) -> {
			fetchAndHold(context);
			probe(context).prepareStepDown(TestTimeouts.LIMIT);
			probe(context).follow();
			// A quorum queue still counts a cancelled consumer, so ask over the same
			// channel
			context.getBean(Channels.class).last.queueDeclarePassive(this.queue);
			send(context, "later");
			this.released.complete(null);
			Await.until("the role is free", this.election.permits::isEmpty);
			assertThat(this.inbox.handled).containsExactlyInAnyOrder(FETCHED);
			beginNextTerm(context);
			awaitHandled("later");
		});
	}

	@ParameterizedTest
	@MethodSource("listeners")
	void shutdownFinishesAndAcknowledgesWhatWasFetched(String type, Class<?> listener) {
		application(type, listener).run((context) -> {
			fetchAndHold(context);
			AmqpAdmin admin = context.getBean(AmqpAdmin.class);
			CompletableFuture<Void> closed = CompletableFuture.runAsync(context::close);
			Await.sparinglyUntil("the container fetches no more",
					() -> admin.getQueueInfo(this.queue).getConsumerCount() == 0);
			this.released.complete(null);
			closed.join();
		});
		assertThat(this.inbox.handled).containsExactlyInAnyOrder(FETCHED);
		application(Orders.class).run((context) -> {
			send(context, "later");
			awaitHandled("later");
		});
		assertThat(this.inbox.handled).doesNotHaveDuplicates();
	}

	@ParameterizedTest
	@ValueSource(strings = { "shutdown", "pause", "unready" })
	void instanceLeadsAllOfItsRolesUntilThePrefetchIsFinished(String cause) {
		withBroker(new ApplicationContextRunner()).withPropertyValues("lock.leader.step-down-when-unready=1s")
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class,
					StoreChoiceAutoConfiguration.class, JdbcLockAutoConfiguration.class))
			.withPropertyValues("queue=" + this.queue, "spring.application.name=shop",
					"lock.jdbc.url=jdbc:h2:mem:" + this.queue, "lock.restart-guard=0")
			.withInitializer(new Unhurried())
			.withBean(Inbox.class, () -> this.inbox)
			.withBean(Orders.class)
			.run((context) -> {
				LeaderElection real = context.getBean(LeaderElection.class);
				Leadership orders = real.leadership("orders");
				Leadership other = real.campaign("other");
				Await.until("the other role is led", other::isLeader);
				fetchAndHold(context, () -> real.campaign("orders"));
				// The container would end the JVM if an assertion failed in the listener
				List<String> late = new CopyOnWriteArrayList<>();
				this.inbox.during = (message) -> {
					if (orders.term().isEmpty() || other.term().isEmpty()) {
						late.add(message);
					}
				};
				ContainerProbe probe = probe(context);
				CompletableFuture<?> asked = switch (cause) {
					case "shutdown" -> CompletableFuture.runAsync(context::close);
					case "pause" ->
						orders.command(new LeadershipCommand.Pause(PauseReason.OPERATOR)).toCompletableFuture();
					default -> CompletableFuture
						.runAsync(() -> AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC));
				};
				Await.until("the hand-over begins", probe::isHandingOver);
				this.released.complete(null);
				asked.join();
				Await.until("the term ends", () -> !orders.isLeader());
				assertThat(late).as("the messages that began after a term had ended").isEmpty();
				assertThat(this.inbox.handled).containsExactly(FETCHED);
			});
	}

	@Test
	void noMessageBeginsOnceTheInstanceNoLongerLeads() {
		application(Orders.class).run((context) -> {
			fetchAndHold(context);
			probe(context).prepareStepDown(TestTimeouts.LIMIT);
			this.election.led.clear();
			this.released.complete(null);
			Await.until("the role is free", this.election.permits::isEmpty);
			assertThat(this.inbox.handled).containsExactly("1");
			beginNextTerm(context);
			awaitHandled(FETCHED);
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void stopByTheApplicationWaitsOnlyForThePresentMessage(boolean byRegistry) {
		application(Manual.class).run((context) -> {
			fetchAndHold(context);
			SmartLifecycle target = byRegistry ? registry(context) : container(context);
			Thread stop = new Thread(target::stop);
			stop.start();
			Await.until("the stop waits for the listener", () -> stop.getState() == Thread.State.TIMED_WAITING);
			probe(context).follow();
			assertThat(context.getBean(RoleContainers.class).stopped("orders")).hasSize(byRegistry ? 0 : 1);
			this.released.complete(null);
			stop.join();
			assertThat(this.inbox.handled).containsExactly("1");
			target.start();
			awaitHandled(FETCHED);
		});
	}

	@Test
	void listenerThatHangsInAHandOverIsInterruptedAndItsMessageIsRequeued() {
		withRetries(this::giveUp).run((context) -> {
			fetchAndHold(context);
			((AbstractMessageListenerContainer) container(context)).setShutdownTimeout(1);
			try (Warnings warnings = new Warnings("io.quorumlock.spring.listener.RabbitDrain")) {
				probe(context).prepareStepDown(Duration.ofDays(1));
				Await.until("the role is free", this.election.permits::isEmpty);
				assertThat(warnings.messages()).singleElement()
					.asString()
					.contains("has not returned")
					.doesNotContain("prefetch");
			}
			assertThat(this.inbox.handled).isEmpty();
			this.released.complete(null);
			beginNextTerm(context);
			awaitHandled(FETCHED);
			assertThat(this.inbox.givenUp).isEmpty();
		});
	}

	@Test
	void drainAtShutdownEndsWithTheShutdownPhase() {
		LifecycleProperties lifecycle = new LifecycleProperties();
		lifecycle.setTimeoutPerShutdownPhase(Duration.ZERO);
		application(Orders.class)
			.withInitializer((context) -> context.getBeanFactory().registerSingleton("lifecycle", lifecycle))
			.run((context) -> {
				fetchAndHold(context);
				probe(context).beginShutdown();
				this.released.complete(null);
				Await.until("the role is free", this.election.permits::isEmpty);
				assertThat(this.inbox.handled).containsExactly("1");
			});
	}

	static Stream<Arguments> listeners() {
		return Stream.concat(Stream.of(Arguments.of("simple", Batches.class)),
				Stream.of("simple", "direct")
					.flatMap((type) -> Stream.of(Orders.class, Manual.class, Asynchronous.class)
						.map((listener) -> Arguments.of(type, listener))));
	}

	@ParameterizedTest
	@ValueSource(strings = { "simple", "direct" })
	void handOverWithoutTimeReturnsTheRestOnceAndWarns(String type) {
		this.declared = QueueBuilder.durable(this.queue).quorum().deliveryLimit(1).build();
		application(type, Orders.class).run((context) -> {
			fetchAndHold(context);
			try (Warnings warnings = new Warnings("io.quorumlock.spring.listener.RabbitDrain")) {
				probe(context).prepareStepDown(Duration.ZERO);
				Await.until("the container stops",
						() -> !((AbstractMessageListenerContainer) container(context)).isActive());
				this.released.complete(null);
				Await.until("the role is free", this.election.permits::isEmpty);
				assertThat(warnings.messages()).singleElement().asString().contains("Lower its prefetch");
			}
			assertThat(this.inbox.handled).containsExactly("1");
			beginNextTerm(context);
			awaitHandled(FETCHED);
		});
	}

	@ParameterizedTest
	@MethodSource("listeners")
	void lossOfTheRoleCountsAsOneDeliveryAndRejectsNothing(String type, Class<?> listener) {
		this.declared = QueueBuilder.durable(this.queue).quorum().deliveryLimit(1).build();
		messageSurvivesTheLossOfTheRole(application(type, listener));
	}

	@ParameterizedTest
	@ValueSource(classes = { Orders.class, Asynchronous.class })
	void errorHandlerOfTheListenerSeesOnlyOtherFailures(Class<?> listener) {
		ApplicationContextRunner application = application(listener).withPropertyValues("handler=swallow")
			.withBean("swallow", RabbitListenerErrorHandler.class, () -> (message, channel, converted, cause) -> {
				giveUp(message, cause);
				return null;
			});
		messageSurvivesTheLossOfTheRole(application);
		ordinaryFailureIsGivenUp(application);
	}

	@ParameterizedTest
	@ValueSource(strings = { "simple", "direct" })
	void recovererIsNotCalledIfTheRoleIsLostInTheLastRetry(String type) {
		String retry = "spring.rabbitmq.listener." + type + ".retry.";
		messageSurvivesTheLossOfTheRoleInItsLastRetry(
				application(type, Orders.class).withBean(MessageRecoverer.class, () -> this::giveUp)
					.withPropertyValues(retry + "enabled=true", retry + "initial-interval=1ms", retry + "max-retries=1",
							retry + "max-attempts=2"));
	}

	@ParameterizedTest
	@ValueSource(classes = { Orders.class, Manual.class, Interruptible.class })
	void listenerThatAcknowledgesIsInterruptedOnlyIfItAsks(Class<?> listener) {
		assertThat(isInterruptedByALoss(application(listener))).isEqualTo(listener != Manual.class);
	}

	@Test
	void listenerThatOutlastsTheStopOfItsContainerIsNotInterruptedAndKeepsNoMessages() {
		application("simple", Manual.class).run((context) -> {
			((AbstractMessageListenerContainer) container(context)).setShutdownTimeout(1);
			CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
			AtomicBoolean lost = new AtomicBoolean();
			this.inbox.during = once("1", () -> {
				lose(lost);
				this.released.join();
				interrupted.complete(Thread.interrupted());
			});
			send(context, FETCHED);
			lead();
			Await.until("the role is lost", lost::get);
			lead();
			awaitHandled(FETCHED);
			this.released.complete(null);
			assertThat(interrupted.join()).isFalse();
		});
	}

	@Test
	void registryThatIsStoppedDuringAHandOverStaysStopped() {
		application(Orders.class).run((context) -> {
			fetchAndHold(context);
			probe(context).prepareStepDown(TestTimeouts.LIMIT);
			registry(context).stop(() -> {
			});
			this.released.complete(null);
			Await.until("the role is free", this.election.permits::isEmpty);
			beginNextTerm(context);
			probe(context).follow();
			assertThat(container(context).isRunning()).isFalse();
		});
	}

	@Test
	void containerWhoseQueueIsDeletedIsReportedAsFailed() {
		application(Orders.class).run((context) -> {
			SimpleMessageListenerContainer container = (SimpleMessageListenerContainer) container(context);
			container.setAutoDeclare(false);
			container.setDeclarationRetries(0);
			send(context, "1");
			lead();
			awaitHandled("1");
			context.getBean(AmqpAdmin.class).deleteQueue(this.queue);
			RoleContainers containers = context.getBean(RoleContainers.class);
			Await.until("the failure is reported",
					() -> containers.stopped("orders").stream().anyMatch(StoppedContainer::failed));
			send(context, "2");
			containers.start(container);
			awaitHandled("2");
			Await.until("the report ends", () -> containers.stopped("orders").isEmpty());
		});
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
			container.setShutdownTimeout(TestTimeouts.MILLIS);
			send(context, "1");
			Await.until("the message arrives", begun::isDone);
			try (Warnings warnings = new Warnings("io.quorumlock.spring.listener.ContainerControl")) {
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
		messageSurvivesTheLossOfTheRole(withRetries(this::giveUp));
	}

	@Test
	void retriesOfTheApplicationStillApply() {
		ordinaryFailureIsGivenUp(withRetries(this::giveUp));
	}

	@Test
	void acknowledgeModeNoneCausesAWarning() {
		assertThat(warningsOf(
				application(Orders.class).withPropertyValues("spring.rabbitmq.listener.simple.acknowledge-mode=none")))
			.singleElement()
			.asString()
			.contains("Orders.on(String) loses its prefetched messages");
	}

	private void beginNextTerm(ApplicationContext context) {
		this.election.led.clear();
		probe(context).follow();
		lead();
	}

	private void giveUp(Message message, Throwable cause) {
		this.inbox.givenUp.add(new String(message.getBody(), StandardCharsets.UTF_8));
	}

	/**
	 * Lets the container fetch all messages, while its listener stays in the first one.
	 */
	private void fetchAndHold(ApplicationContext context) {
		fetchAndHold(context, this::lead);
	}

	private void fetchAndHold(ApplicationContext context, Runnable lead) {
		((AbstractMessageListenerContainer) container(context)).setShutdownTimeout(TestTimeouts.MILLIS);
		AtomicBoolean begun = new AtomicBoolean();
		this.inbox.during = (message) -> {
			begun.set(true);
			try {
				this.released.get();
			}
			catch (InterruptedException | ExecutionException ex) {
				throw new IllegalStateException(ex);
			}
		};
		send(context, FETCHED);
		LongSupplier waiting = () -> context.getBean(AmqpAdmin.class).getQueueInfo(this.queue).getMessageCount();
		Await.sparinglyUntil("the messages are in the queue", () -> waiting.getAsLong() == FETCHED.length);
		lead.run();
		Await.sparinglyUntil("the messages are fetched", () -> begun.get() && waiting.getAsLong() == 0);
	}

	private ApplicationContextRunner application(String type, Class<?> listener) {
		ApplicationContextRunner application = application(listener).withBean(Channels.class)
			.withPropertyValues("spring.rabbitmq.listener.type=" + type);
		return (listener != Batches.class) ? application
				: application.withPropertyValues("spring.rabbitmq.listener.simple.consumer-batch-enabled=true",
						"spring.rabbitmq.listener.simple.batch-size=2");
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
		@RabbitListener(queues = "${queue}", autoStartup = "${auto:true}", errorHandler = "${handler:}")
		void on(String message) {
			this.inbox.handle(message);
		}

	}

	/** Remembers the channel of the latest delivery. */
	static class Channels implements BeanPostProcessor {

		volatile Channel last;

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			if (bean instanceof BaseRabbitListenerContainerFactory<?> factory
					&& ObjectUtils.isEmpty(factory.getAdviceChain())) {
				factory.setAdviceChain((MethodInterceptor) (delivery) -> {
					this.last = (Channel) delivery.getArguments()[0];
					return delivery.proceed();
				});
			}
			return bean;
		}

	}

	static class Manual {

		private final Inbox inbox;

		Manual(Inbox inbox) {
			this.inbox = inbox;
		}

		@LeaderOnly("orders")
		@RabbitListener(queues = "${queue}", ackMode = "MANUAL")
		void on(String message, Channel channel, @Header(AmqpHeaders.DELIVERY_TAG) long tag) throws IOException {
			try {
				this.inbox.handle(message);
				channel.basicAck(tag, false);
			}
			catch (RuntimeException ex) {
				channel.basicNack(tag, false, false);
			}
		}

	}

	static class Interruptible {

		private final Inbox inbox;

		Interruptible(Inbox inbox) {
			this.inbox = inbox;
		}

		@LeaderOnly(role = "orders", onLeaseLost = OnLeaseLost.INTERRUPT)
		@RabbitListener(queues = "${queue}", ackMode = "MANUAL")
		void on(String message) {
			this.inbox.handle(message);
		}

	}

	static class Asynchronous {

		private final Inbox inbox;

		Asynchronous(Inbox inbox) {
			this.inbox = inbox;
		}

		@LeaderOnly("orders")
		@RabbitListener(queues = "${queue}", ackMode = "MANUAL", errorHandler = "${handler:}")
		CompletableFuture<Void> on(String message) {
			return CompletableFuture.runAsync(() -> this.inbox.handle(message), new SimpleAsyncTaskExecutor());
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
