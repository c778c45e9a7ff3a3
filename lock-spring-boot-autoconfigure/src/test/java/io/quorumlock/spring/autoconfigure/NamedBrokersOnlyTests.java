package io.quorumlock.spring.autoconfigure;

import jakarta.jms.ConnectionFactory;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaAdmin;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NamedBrokersOnly}.
 */
class NamedBrokersOnlyTests {

	@Test
	void applicationWithoutAddressesHasNoClientOfAnyBroker() {
		new ApplicationContextRunner().withUserConfiguration(Application.class)
			.withPropertyValues("lock.enabled=false")
			.run((context) -> assertThat(context).doesNotHaveBean(KafkaAdmin.class)
				.doesNotHaveBean(ConsumerFactory.class)
				.doesNotHaveBean(com.mongodb.client.MongoClient.class)
				.doesNotHaveBean(com.mongodb.reactivestreams.client.MongoClient.class)
				.doesNotHaveBean(ConnectionFactory.class)
				.doesNotHaveBean(org.springframework.amqp.rabbit.connection.ConnectionFactory.class));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = { DataRedisAutoConfiguration.class, DataSourceAutoConfiguration.class })
	static class Application {

	}

}
