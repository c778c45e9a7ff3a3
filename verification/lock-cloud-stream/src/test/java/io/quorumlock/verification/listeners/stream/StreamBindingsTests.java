package io.quorumlock.verification.listeners.stream;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.NotLeaderException;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.listener.LeaderContainers;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RabbitBroker;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.cloud.stream.binder.BinderException;
import org.springframework.cloud.stream.binder.Binding;
import org.springframework.cloud.stream.binder.BindingCreatedEvent;
import org.springframework.cloud.stream.binding.BindingsLifecycleController;
import org.springframework.cloud.stream.config.ListenerContainerCustomizer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests {@code @LeaderOnly} functions on Spring Cloud Stream and RabbitMQ. */
@Tag("slow")
@Installed(RabbitBroker.PROGRAM)
class StreamBindingsTests {

	private static final String NAME = "orders-in-0";

	private static final String BINDING = "spring.cloud.stream.bindings." + NAME;

	private final String destination = "orders-" + UUID.randomUUID();

	private final RedisServer redis = RedisServer.shared();

	private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

	private Warnings warnings;

	private volatile boolean bindingFails;

	@AfterEach
	void stop() {
		this.warnings.close();
		this.instances.forEach(ConfigurableApplicationContext::close);
		this.redis.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void onlyTheLeaderConsumes(boolean late) {
		this.bindingFails = late;
		ConfigurableApplicationContext leader = start(Orders.class, OrderBinding.class);
		awaitRole(leader);
		ConfigurableApplicationContext follower = start(Orders.class, OrderBinding.class);
		Leadership candidate = follower.getBean(LeaderElection.class).leadership("orders");
		Await.until("the follower campaigns", () -> candidate.status().campaigning());
		assertThat(health(leader).getStatus()).isEqualTo(late ? Status.DOWN : Status.UP);
		assertThat(health(follower).getStatus()).isEqualTo(Status.UP);
		this.bindingFails = false;
		Binding<?> standby = awaitBinding(follower);
		assertConsumes(leader);
		assertThat(health(leader).getStatus()).isEqualTo(Status.UP);
		assertThat(standby.isRunning()).isFalse();
		assertThatExceptionOfType(NotLeaderException.class).isThrownBy(() -> follower.getBean(Orders.class).accept(""));
		leader.close();
		assertConsumes(follower);
		assertThat(this.warnings.messages()).hasSize(late ? 1 : 0);
	}

	@Test
	void lateBindingConsumesWithoutLocks() {
		this.bindingFails = true;
		ConfigurableApplicationContext instance = start(Orders.class, OrderBinding.class, "lock.enabled=false");
		this.bindingFails = false;
		assertConsumes(instance);
	}

	@Test
	void leaderConsumesOnceRabbitIsBack() {
		try (FaultProxy network = FaultProxy.start(RabbitBroker.shared().port())) {
			network.refuse();
			ConfigurableApplicationContext leader = start(Orders.class, OrderBinding.class,
					"spring.rabbitmq.port=" + network.port());
			awaitRole(leader);
			network.heal();
			assertConsumes(leader);
			leader.close();
		}
	}

	@Test
	void bindingOfTheControllerConsumesIfItIsMadeInTime() {
		assertConsumes(start(Orders.class, FromController.class));
		assertThat(this.warnings.messages()).isEmpty();
	}

	/** The controller knows a placeholder by the name of its destination. */
	@ParameterizedTest
	@ValueSource(strings = { "orders", NAME })
	void lateBindingThatIsNotAddedIsReported(String name) {
		this.bindingFails = true;
		ConfigurableApplicationContext leader = start(Orders.class, FromController.class,
				BINDING + ".destination=" + name);
		this.bindingFails = false;
		awaitRole(leader);
		awaitBinding(leader);
		assertThat(health(leader).getStatus()).isEqualTo(Status.DOWN);
		assertThat(health(leader).toString()).contains(NAME);
		assertThat(this.warnings.messages()).singleElement().asString().contains(NAME, "BindingCreatedEvent");
	}

	@Test
	void withoutRetriesTheApplicationFailsToStart() {
		this.bindingFails = true;
		assertThatException()
			.isThrownBy(() -> start(Orders.class, FromController.class, "spring.cloud.stream.binding-retry-interval=0"))
			.withStackTraceContaining("The broker is down");
	}

	@ParameterizedTest
	@ValueSource(classes = { Object.class, EventsOnOtherThreads.class })
	void bindingThatTheApplicationLeavesStoppedIsNotLate(Class<?> other) {
		ConfigurableApplicationContext leader = start(Orders.class, other);
		awaitRole(leader);
		assertThat(health(leader).getStatus()).isEqualTo(Status.UP);
	}

	@ParameterizedTest
	@ValueSource(classes = { ReactiveFunction.class, ReactiveConsumer.class })
	void bindingOfAReactiveFunctionStaysStoppedEvenIfItIsAdded(Class<?> function) {
		ConfigurableApplicationContext leader = start(function, OrderBinding.class,
				BINDING + ".consumer.auto-startup=true", "spring.cloud.function.definition=trim|orders",
				"spring.cloud.stream.function.bindings.trimorders-in-0=" + NAME);
		awaitRole(leader);
		Binding<?> binding = awaitBinding(leader);
		leader.getBean(LeaderContainers.class).start(binding);
		assertThat(binding.isRunning()).isFalse();
		assertThat(this.warnings.messages()).first()
			.asString()
			.contains("'orders-in-0' stays stopped", "(Flux)", "one message at a time");
	}

	@Test
	void inputBindingNeedsAGroup() {
		start(Orders.class, OrderBinding.class, BINDING + ".group=");
		assertThat(this.warnings.messages()).first().asString().contains("Set " + BINDING + ".group");
	}

	@Test
	void annotationOnTheBeanMethodOfAFunctionIsExplained() {
		assertThatException()
			.isThrownBy(() -> start(Orders.class, Functions.class, "spring.cloud.function.definition=refunds"))
			.withStackTraceContaining("put @LeaderOnly on its accept or apply method");
	}

	private ConfigurableApplicationContext start(Class<?> function, Class<?> other, String... properties) {
		ConfigurableApplicationContext instance = new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE)
			.properties(new HashMap<String, Object>(TestTimeouts.propertyMap()))
			.properties(RabbitBroker.shared().properties())
			.properties("lock.nodes=" + this.redis.uri(), "lock.namespace=shop", "lock.restart-guard=0",
					"spring.cloud.function.definition=orders", "spring.cloud.stream.binding-retry-interval=1",
					BINDING + ".destination=" + this.destination, BINDING + ".group=shop",
					BINDING + ".consumer.auto-startup=false")
			.properties(properties)
			.initializers((GenericApplicationContext context) -> {
				// Spring Boot may have reset the logging system by now
				recordWarnings();
				context.registerBean("orders", function);
				context.registerBean(other);
				context.registerBean(ListenerContainerCustomizer.class, this::failingCustomizer);
			})
			.run();
		this.instances.add(instance);
		return instance;
	}

	private void recordWarnings() {
		if (this.warnings != null) {
			this.warnings.close();
		}
		this.warnings = new Warnings("io.quorumlock.spring.listener");
	}

	/** Makes a binding late. Unlike that of Kafka, this binder binds without a broker. */
	private ListenerContainerCustomizer<Object> failingCustomizer() {
		return (container, queue, group) -> {
			if (this.bindingFails) {
				throw new BinderException("The broker is down");
			}
		};
	}

	private void assertConsumes(ApplicationContext instance) {
		awaitBinding(instance);
		String queue = this.destination + ".shop";
		RabbitTemplate rabbit = instance.getBean(RabbitTemplate.class);
		Await.until("the queue exists", () -> new RabbitAdmin(rabbit).getQueueInfo(queue) != null);
		List<String> orders = List.of("a", "b", "c", "d");
		orders.forEach((order) -> rabbit.convertAndSend(queue, order));
		Await.until("all orders have arrived", instance.getBean(Orders.class)::received, orders::equals);
	}

	private static void awaitRole(ApplicationContext instance) {
		Await.until("the instance leads", instance.getBean(LeaderElection.class).leadership("orders")::isLeader);
	}

	private static Binding<?> awaitBinding(ApplicationContext instance) {
		Shop shop = instance.getBean(Shop.class);
		Await.until("the binding is made", () -> shop.input != null);
		return shop.input;
	}

	private static Health health(ApplicationContext instance) {
		return instance.getBean("leadershipHealthContributor", HealthIndicator.class).health();
	}

	@EnableAutoConfiguration
	static class Shop {

		volatile Binding<?> input;

		@Bean
		Function<String, String> trim() {
			return String::trim;
		}

		@EventListener
		void on(BindingCreatedEvent event) {
			if (event.getSource() instanceof Binding<?> binding && binding.isInput()) {
				this.input = binding;
			}
		}

	}

	record FromController(LeaderContainers leader, BindingsLifecycleController bindings) implements ApplicationRunner {

		@Override
		public void run(ApplicationArguments arguments) {
			this.bindings.queryState(NAME).forEach((binding) -> this.leader.add("orders", binding));
		}

	}

	static class EventsOnOtherThreads {

		@Bean
		static SimpleApplicationEventMulticaster applicationEventMulticaster() {
			SimpleApplicationEventMulticaster events = new SimpleApplicationEventMulticaster();
			events.setTaskExecutor(
					(listener) -> CompletableFuture.runAsync(listener, (task) -> new Thread(task).start()).join());
			return events;
		}

	}

	static class Orders implements Consumer<String> {

		private final List<String> received = new CopyOnWriteArrayList<>();

		@Override
		@LeaderOnly("orders")
		public void accept(String order) {
			this.received.add(order);
		}

		List<String> received() {
			return this.received;
		}

	}

	static class ReactiveFunction implements Function<Flux<String>, Flux<String>> {

		@Override
		@LeaderOnly("orders")
		public Flux<String> apply(Flux<String> orders) {
			return orders;
		}

	}

	static class ReactiveConsumer implements Consumer<Flux<String>> {

		@Override
		@LeaderOnly("orders")
		public void accept(Flux<String> orders) {
		}

	}

	static class Functions {

		@Bean
		@LeaderOnly
		Consumer<String> refunds() {
			return new Orders();
		}

	}

}
