package io.quorumlock.spring.method;

import java.lang.reflect.Method;

import io.quorumlock.annotation.LeaderOnly;
import org.junit.jupiter.api.Test;

import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.kafka.annotation.KafkaListener;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link ListenerExpressions}. */
class ListenerExpressionsTests {

	@Test
	void annotationOnTheClassLeavesOutOnlyWhatTheExpressionsCall() {
		assertThat(AnnotatedMethods.of(Orders.class, LeaderOnly.class)).extracting(Method::getName)
			.containsExactlyInAnyOrder("on", "getReport", "rebuild", "getAnnotated");
	}

	@LeaderOnly
	@KafkaListener(topics = "#{__listener.topic}", autoStartup = "#{__listener.enabled}")
	interface Orders {

		@KafkaListener(beanRef = "self", topics = "#{self.topicOf('orders.report')}", id = "#{other.rebuild()}")
		@KafkaListener(topics = "#{__listener.annotated}", groupId = "orders.report")
		@RabbitListener(queuesToDeclare = @Queue("#{@orders.queue}"))
		@JmsListener(destination = "${orders.report}-#{orders.getDestination()}")
		void on(String message);

		String getTopic();

		boolean isEnabled();

		String topicOf(String name);

		String getQueue();

		String getDestination();

		String getReport();

		String rebuild();

		@LeaderOnly
		String getAnnotated();

	}

}
