package io.quorumlock.verification.listeners.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.testkit.ActiveMqBroker;
import io.quorumlock.testkit.KafkaBroker;
import io.quorumlock.testkit.RabbitBroker;
import io.quorumlock.testkit.TestTimeouts;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

import org.springframework.amqp.core.Queue;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.connection.CorrelationData;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.core.JmsTemplate;

/**
 * Sends the same numbered messages, beginning with 1, to all three brokers.
 */
final class Producer implements AutoCloseable {

	private static final String ORDERS = OrdersApplication.ORDERS;

	private static final List<String> QUORUM_QUEUES = List.of(OrdersApplication.QUORUM, OrdersApplication.MANUAL);

	private static final List<String> GROUPS = List.of(ORDERS, OrdersApplication.BATCHES);

	/** With a single partition, Kafka itself would keep the instances apart. */
	private static final int PARTITIONS = 3;

	private final Admin kafkaAdmin;

	private final KafkaProducer<String, String> kafka;

	private final CachingConnectionFactory rabbit;

	private final SingleConnectionFactory jms;

	private int sent;

	Producer() throws ExecutionException, InterruptedException {
		CompletableFuture<RabbitBroker> rabbitBroker = CompletableFuture.supplyAsync(RabbitBroker::shared);
		String servers = KafkaBroker.shared().bootstrapServers();
		this.kafkaAdmin = Admin.create(Map.of("bootstrap.servers", servers, "request.timeout.ms", TestTimeouts.MILLIS,
				"default.api.timeout.ms", TestTimeouts.MILLIS));
		this.kafkaAdmin.createTopics(List.of(new NewTopic(ORDERS, PARTITIONS, (short) 1))).all().get();
		this.kafka = new KafkaProducer<>(Map.of("bootstrap.servers", servers, "max.block.ms", TestTimeouts.MILLIS,
				"max.in.flight.requests.per.connection", 1), new StringSerializer(), new StringSerializer());
		this.jms = new SingleConnectionFactory(new ActiveMQConnectionFactory(ActiveMqBroker.shared().url()));
		this.rabbit = new CachingConnectionFactory(rabbitBroker.get().host(), rabbitBroker.get().port());
		this.rabbit.setPublisherConfirmType(CachingConnectionFactory.ConfirmType.CORRELATED);
		this.rabbit.getRabbitConnectionFactory().setHandshakeTimeout(TestTimeouts.MILLIS);
		new RabbitAdmin(this.rabbit).declareQueue(new Queue(ORDERS));
		QUORUM_QUEUES.forEach((name) -> new RabbitAdmin(this.rabbit)
			.declareQueue(QueueBuilder.durable(name).quorum().deliveryLimit(2).build()));
	}

	/** Returns the properties that lead an application to the brokers. */
	static Stream<String> properties() {
		return Stream
			.of(KafkaBroker.shared().properties(), RabbitBroker.shared().properties(),
					ActiveMqBroker.shared().properties())
			.flatMap(Stream::of);
	}

	/** Returns the number of the last message. */
	int sent() {
		return this.sent;
	}

	void send(int count) throws ExecutionException, InterruptedException {
		RabbitTemplate rabbitTemplate = new RabbitTemplate(this.rabbit);
		JmsTemplate jmsTemplate = new JmsTemplate(this.jms);
		List<Future<?>> confirmations = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			String message = Integer.toString(++this.sent);
			confirmations.add(this.kafka.send(new ProducerRecord<>(ORDERS, this.sent % PARTITIONS, null, message)));
			rabbitTemplate.convertAndSend(ORDERS, message);
			for (String name : QUORUM_QUEUES) {
				CorrelationData confirmation = new CorrelationData();
				rabbitTemplate.convertAndSend("", name, message, confirmation);
				confirmations.add(confirmation.getFuture());
			}
			jmsTemplate.convertAndSend(ORDERS, message);
		}
		for (Future<?> confirmation : confirmations) {
			confirmation.get();
		}
	}

	/** By default, a new Kafka consumer group ignores the messages that are there. */
	void createKafkaGroupAtFirstMessage() throws ExecutionException, InterruptedException {
		Map<TopicPartition, OffsetAndMetadata> offsets = IntStream.range(0, PARTITIONS)
			.mapToObj((partition) -> new TopicPartition(ORDERS, partition))
			.collect(Collectors.toMap((partition) -> partition, (partition) -> new OffsetAndMetadata(0)));
		for (String group : GROUPS) {
			this.kafkaAdmin.alterConsumerGroupOffsets(group, offsets).all().get();
		}
	}

	/**
	 * Removes the members of the Kafka consumer group, as the broker does with a silent
	 * one after the default session timeout of 45 seconds.
	 */
	void expireKafkaSessions() throws InterruptedException {
		try {
			for (String group : GROUPS) {
				this.kafkaAdmin.removeMembersFromConsumerGroup(group, new RemoveMembersFromConsumerGroupOptions())
					.all()
					.get();
			}
		}
		catch (ExecutionException ex) {
			System.out.println("The Kafka sessions have to expire by themselves: " + ex.getCause());
		}
	}

	@Override
	public void close() {
		this.kafka.close();
		this.kafkaAdmin.close();
		this.rabbit.destroy();
		this.jms.destroy();
	}

}
