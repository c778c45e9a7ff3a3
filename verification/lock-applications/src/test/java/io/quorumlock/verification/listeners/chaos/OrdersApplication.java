package io.quorumlock.verification.listeners.chaos;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import com.rabbitmq.client.Channel;
import io.quorumlock.Lease;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.LeadershipCommand.StepDown;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.testkit.junit.RealTime;

import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.DirectRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.retry.MessageRecoverer;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.KafkaUtils;
import org.springframework.util.Assert;
import org.springframework.util.backoff.FixedBackOff;

/**
 * An instance with one listener for each {@link Broker}. Kafka and RabbitMQ retry a
 * message once, and then pass it to a recoverer. Every tenth message fails at first, so a
 * fault finds the listeners in their last retry. It reports to a {@link Journal} on its
 * standard output, and runs until its input ends.
 */
@RealTime
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration(exclude = { DataRedisAutoConfiguration.class, DataSourceAutoConfiguration.class })
class OrdersApplication {

	/** The name of the role, the topic, the consumer group and the queues. */
	static final String ORDERS = "chaos-orders";

	static final String BATCHES = ORDERS + "-batches";

	static final String QUORUM = ORDERS + "-quorum";

	static final String MANUAL = ORDERS + "-manual";

	/** Spring Boot 3.5 counts the attempts, and Spring Boot 4 the retries. */
	private static final List<String> RETRY = List.of("enabled=true", "initial-interval=1ms", "max-attempts=2",
			"max-retries=1");

	/** The reply to the start and to each command. */
	static final String READY = "ready";

	/** Followed by a number: listeners stay within that message. With 0, they do not. */
	static final String HOLD = "hold";

	/** Lets the listeners go on after {@link #LINGERING}. */
	static final String RELEASE = "release";

	static final String STEP_DOWN = "step-down";

	/** Gives the next leader the time to begin too early, if it can. */
	private static final Duration LINGERING = Duration.ofSeconds(1);

	private static final Duration WORK = Duration.ofMillis(2);

	/** What is logged must not come between the reports. */
	private static final PrintStream reports = System.out;

	private static volatile Hold hold = new Hold(0);

	public static void main(String[] arguments) throws IOException {
		System.setOut(System.err);
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(OrdersApplication.class)
			.properties(RETRY.stream().map("spring.rabbitmq.listener.simple.retry."::concat).toArray(String[]::new))
			.run(arguments)) {
			LeaderElection election = context.getBean(LeaderElection.class);
			report(READY);
			for (String line = input.readLine(); line != null; line = input.readLine()) {
				obey(line.split(" ", -1), election);
				report(READY);
			}
			hold.release();
		}
	}

	private static void obey(String[] words, LeaderElection election) {
		switch (words[0]) {
			case HOLD -> {
				Hold former = hold;
				hold = new Hold(Integer.parseInt(words[1]));
				former.release();
			}
			case RELEASE -> hold.releaseAfter(LINGERING);
			case STEP_DOWN -> election.leadership(ORDERS).command(StepDown.now());
			default -> throw new IllegalArgumentException("Unknown command " + words[0]);
		}
	}

	private static void report(Object... words) {
		reports.println(Arrays.stream(words).map(String::valueOf).collect(Collectors.joining(" ")));
	}

	/** Returns whether a message fails in every attempt. */
	static boolean isBad(Broker broker, int number) {
		return number % 111 == 0 && (broker == Broker.KAFKA || broker == Broker.RABBIT_QUORUM);
	}

	@Bean
	DefaultErrorHandler errorHandler() {
		DefaultErrorHandler handler = new DefaultErrorHandler((failed, cause) -> report(Journal.GIVEN_UP, 0,
				BATCHES.equals(KafkaUtils.getConsumerGroupId()) ? Broker.KAFKA_BATCH : Broker.KAFKA, failed.value()),
				new FixedBackOff(0, 1));
		handler.setResetStateOnExceptionChange(false);
		return handler;
	}

	@Bean
	MessageRecoverer recoverer() {
		return (message, cause) -> report(Journal.GIVEN_UP, 0,
				QUORUM.equals(message.getMessageProperties().getConsumerQueue()) ? Broker.RABBIT_QUORUM : Broker.RABBIT,
				new String(message.getBody(), StandardCharsets.UTF_8));
	}

	@Bean
	DirectRabbitListenerContainerFactory direct(ConnectionFactory connections) {
		DirectRabbitListenerContainerFactory factory = new DirectRabbitListenerContainerFactory();
		factory.setConnectionFactory(connections);
		return factory;
	}

	@Bean
	Listeners listeners() {
		return new Listeners();
	}

	@EventListener
	void granted(LeadershipGranted event) {
		report(Journal.GRANTED, event.term(), System.nanoTime());
	}

	@EventListener
	void revoked(LeadershipRevoked event) {
		if (!event.cause().isPlanned() || !event.released()) {
			report(Journal.LOST, event.term());
			hold.release();
		}
	}

	static class Listeners {

		private final Set<String> attempted = ConcurrentHashMap.newKeySet();

		@LeaderOnly(ORDERS)
		@KafkaListener(topics = ORDERS, groupId = ORDERS, properties = "fetch.max.wait.ms=20")
		void fromKafka(String message) throws InterruptedException {
			fail(Broker.KAFKA, List.of(message));
			handle(Broker.KAFKA, message);
		}

		@LeaderOnly(ORDERS)
		@KafkaListener(topics = ORDERS, groupId = BATCHES, batch = "true")
		void fromKafka(List<String> messages) throws InterruptedException {
			fail(Broker.KAFKA_BATCH, messages);
			for (String message : messages) {
				Lease.current().ensureHeld();
				handle(Broker.KAFKA_BATCH, message);
			}
		}

		@LeaderOnly(ORDERS)
		@RabbitListener(queues = ORDERS)
		void fromRabbit(String message) throws InterruptedException {
			handle(Broker.RABBIT, message);
		}

		@LeaderOnly(ORDERS)
		@RabbitListener(queues = QUORUM)
		void fromQuorumQueue(String message, MessageProperties properties) throws InterruptedException {
			reportRedelivery(Broker.RABBIT_QUORUM, message, properties);
			fail(Broker.RABBIT_QUORUM, List.of(message));
			handle(Broker.RABBIT_QUORUM, message);
		}

		@LeaderOnly(ORDERS)
		@RabbitListener(queues = MANUAL, ackMode = "MANUAL", containerFactory = "direct")
		void manually(String message, MessageProperties properties, Channel channel) throws IOException {
			reportRedelivery(Broker.RABBIT_MANUAL, message, properties);
			try {
				handle(Broker.RABBIT_MANUAL, message);
				channel.basicAck(properties.getDeliveryTag(), false);
			}
			catch (InterruptedException ex) {
				channel.basicNack(properties.getDeliveryTag(), false, false);
			}
		}

		@LeaderOnly(ORDERS)
		@JmsListener(destination = ORDERS)
		void fromJms(String message) throws InterruptedException {
			handle(Broker.JMS, message);
		}

		private void reportRedelivery(Broker broker, String message, MessageProperties properties) {
			if (Boolean.TRUE.equals(properties.getRedelivered())) {
				report(Journal.REDELIVERED, Lease.current().fencingToken().value(), broker, message);
			}
		}

		private void fail(Broker broker, List<String> messages) {
			boolean fails = false;
			for (String message : messages) {
				int number = Integer.parseInt(message);
				fails |= isBad(broker, number) || (number % 10 == 0 && this.attempted.add(broker + message));
			}
			Assert.state(!fails, "The message has failed by itself");
		}

		private void handle(Broker broker, String message) throws InterruptedException {
			long begunAt = System.nanoTime();
			int number = Integer.parseInt(message);
			long term = Lease.current().fencingToken().value();
			Hold present = hold;
			try {
				if (present.number() == number) {
					report(Journal.HOLDING, term, broker, number);
					present.released().await();
				}
				Thread.sleep(WORK.toMillis());
			}
			catch (InterruptedException ex) {
				report(Journal.INTERRUPTED, term, broker, number);
				throw ex;
			}
			report(Journal.HANDLED, term, broker, number, begunAt, System.nanoTime());
		}

	}

	/** Keeps the listeners within one message, so that a fault finds them at work. */
	private record Hold(int number, CountDownLatch released) {

		Hold(int number) {
			this(number, new CountDownLatch(1));
		}

		void release() {
			this.released.countDown();
		}

		void releaseAfter(Duration delay) {
			CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS).execute(this::release);
		}

	}

}
