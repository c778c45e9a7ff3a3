package com.example.listeners;

import io.quorumlock.test.TestLocks;
import io.quorumlock.test.autoconfigure.AutoConfigureTestLocks;
import io.quorumlock.testkit.Await;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetResetStrategy;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.mock.MockConsumerFactory;

/** Tests that {@link TestLocks} grants and revokes the role of a listener. */
@SpringBootTest(webEnvironment = WebEnvironment.NONE)
@AutoConfigureTestLocks
class OrderListenerTests {

	@Test
	void containerFollowsTheRole(@Autowired TestLocks locks, @Autowired KafkaListenerEndpointRegistry registry) {
		MessageListenerContainer container = registry.getListenerContainers().iterator().next();
		Await.until("the container runs, as the application is the only candidate", container::isRunning);
		locks.follow("orders");
		Await.until("the container stops", () -> !container.isRunning());
		locks.lead("orders");
		Await.until("the container runs again", container::isRunning);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableKafka
	@Import(OrderListener.class)
	static class Application {

		// The constructor that replaces it is missing from the client of Spring Boot 3.5
		@SuppressWarnings("deprecation")
		@Bean
		ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
			var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
			factory.setConsumerFactory(
					new MockConsumerFactory<String, String>(() -> new MockConsumer<>(OffsetResetStrategy.EARLIEST)));
			factory.getContainerProperties().setIdleBetweenPolls(20);
			return factory;
		}

	}

}
