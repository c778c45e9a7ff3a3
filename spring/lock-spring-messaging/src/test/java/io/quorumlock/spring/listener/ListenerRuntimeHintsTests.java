package io.quorumlock.spring.listener;

import java.lang.reflect.Proxy;
import java.util.List;

import org.junit.jupiter.api.Test;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.kafka.listener.DeliveryAttemptAware;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link ListenerRuntimeHints}. */
class ListenerRuntimeHintsTests {

	private final RuntimeHints hints = new RuntimeHints();

	@Test
	void hintsMatchTheProxiesThatAreCreatedAtRunTime() {
		new ListenerRuntimeHints().registerHints(this.hints, getClass().getClassLoader());
		Object processor = ListenerProxies.around(AfterRollbackProcessor.class, new DefaultAfterRollbackProcessor<>(),
				(call) -> call.proceed(), DeliveryAttemptAware.class);
		assertThat(Proxy.isProxyClass(processor.getClass())).isTrue();
		assertThat(this.hints)
			.matches(RuntimeHintsPredicates.proxies().forInterfaces(processor.getClass().getInterfaces()));
		assertThat(ListenerProxies.around(JmsListenerEndpointRegistry.class, new JmsListenerEndpointRegistry(),
				(call) -> call.proceed()))
			.isExactlyInstanceOf(ListenerProxies.proxyClass(JmsListenerEndpointRegistry.class));
		assertThat(this.hints.reflection().typeHints().flatMap((type) -> type.fields()).map((field) -> field.getName()))
			.containsAll(List.of("errorHandler", "consumerFactory", "adviceChain", "transactionManager"));
	}

	@Test
	void missingLibrariesGetNoHints() {
		new ListenerRuntimeHints().registerHints(this.hints, new FilteredClassLoader("org.springframework.kafka",
				"org.springframework.amqp", "com.rabbitmq", "org.springframework.jms"));
		assertThat(this.hints.reflection().typeHints()).isEmpty();
	}

}
