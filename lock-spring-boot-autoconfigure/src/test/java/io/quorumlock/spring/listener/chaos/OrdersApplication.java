package io.quorumlock.spring.listener.chaos;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.quorumlock.Lease;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.LeadershipCommand.StepDown;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.testkit.junit.RealTime;

import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.kafka.annotation.KafkaListener;

/**
 * An instance with one listener for each broker, all with Spring Boot's defaults. It
 * reports to a {@link Journal} on its standard output, and runs until its input ends.
 */
@RealTime
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration(exclude = { DataRedisAutoConfiguration.class, DataSourceAutoConfiguration.class })
class OrdersApplication {

	/** The name of the role, the topic, the consumer group and the queues. */
	static final String ORDERS = "chaos-orders";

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
		try (ConfigurableApplicationContext context = SpringApplication.run(OrdersApplication.class, arguments)) {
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

		@LeaderOnly(ORDERS)
		@KafkaListener(topics = ORDERS, groupId = ORDERS)
		void fromKafka(String message) throws InterruptedException {
			handle(Broker.KAFKA, message);
		}

		@LeaderOnly(ORDERS)
		@RabbitListener(queues = ORDERS)
		void fromRabbit(String message) throws InterruptedException {
			handle(Broker.RABBIT, message);
		}

		@LeaderOnly(ORDERS)
		@JmsListener(destination = ORDERS)
		void fromJms(String message) throws InterruptedException {
			handle(Broker.JMS, message);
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
