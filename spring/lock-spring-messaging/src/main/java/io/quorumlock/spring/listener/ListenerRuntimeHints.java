package io.quorumlock.spring.listener;

import java.util.List;

import io.quorumlock.spring.boot.ForeignField;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.util.ClassUtils;

/**
 * Prepares what {@link ListenerProxies} needs in a native image, for those messaging
 * libraries that the application has.
 */
public final class ListenerRuntimeHints implements RuntimeHintsRegistrar {

	private static final String KAFKA = "org.springframework.kafka.";

	private static final String RABBIT = "org.springframework.amqp.rabbit.listener.";

	private static final String CHANNEL = "com.rabbitmq.client.Channel";

	private static final String JMS = "org.springframework.jms.";

	/**
	 * The proxies that are needed. Each entry names a proxy's class or its interfaces.
	 */
	private static final List<List<String>> PROXIES = List.of(List.of(KAFKA + "config.KafkaListenerEndpointRegistry"),
			List.of(KAFKA + "config.KafkaListenerContainerFactory"), List.of(KAFKA + "listener.CommonErrorHandler"),
			List.of(KAFKA + "listener.AfterRollbackProcessor"),
			List.of(KAFKA + "listener.AfterRollbackProcessor", KAFKA + "listener.DeliveryAttemptAware"),
			List.of(RABBIT + "RabbitListenerEndpointRegistry"), List.of(RABBIT + "RabbitListenerContainerFactory"),
			List.of(RABBIT + "api.RabbitListenerErrorHandler"), List.of(CHANNEL),
			List.of(CHANNEL, "org.springframework.amqp.rabbit.connection.ChannelProxy"),
			List.of(JMS + "config.JmsListenerEndpointRegistry"), List.of(JMS + "config.JmsListenerContainerFactory"));

	private static final List<ForeignField> FIELDS = List.of(ForeignField.KAFKA_ERROR_HANDLER,
			ForeignField.KAFKA_CONSUMER_FACTORY, ForeignField.KAFKA_LISTENER_CONSUMER, ForeignField.RABBIT_ADVICE_CHAIN,
			ForeignField.RABBIT_ERROR_HANDLER, ForeignField.RABBIT_FORCE_STOP, ForeignField.RABBIT_FORCE_CLOSE,
			ForeignField.RABBIT_SHUTDOWN_TIMEOUT, ForeignField.RABBIT_BATCH_SIZE, ForeignField.RABBIT_RECEIVE_TIMEOUT,
			ForeignField.JMS_TRANSACTION_MANAGER);

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		for (List<String> names : PROXIES) {
			if (names.stream().allMatch((name) -> ClassUtils.isPresent(name, classLoader))) {
				registerProxy(hints,
						names.stream()
							.map((name) -> ClassUtils.resolveClassName(name, classLoader))
							.toArray(Class<?>[]::new));
			}
		}
		for (String name : List.of(StreamBindings.BINDING, StreamBindings.FUNCTION, StreamBindings.PROPERTIES,
				StreamBindings.CONSUMER, StreamBindings.SERVICE)) {
			hints.reflection().registerTypeIfPresent(classLoader, name, MemberCategory.INVOKE_PUBLIC_METHODS);
		}
		FIELDS.forEach((field) -> field.registerHint(hints, classLoader));
		hints.reflection()
			.registerTypeIfPresent(classLoader, KAFKA + "listener.KafkaMessageListenerContainer$ListenerConsumer",
					(type) -> type.withMethod(KafkaErrorHandling.HANDLE_QUEUED, List.of(), ExecutableMode.INVOKE));
	}

	private static void registerProxy(RuntimeHints hints, Class<?>[] types) {
		for (Class<?> type : types) {
			hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS);
		}
		if (types[0].isInterface()) {
			hints.proxies().registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(types));
		}
		else {
			// Spring records each class that is generated during the processing
			ListenerProxies.proxyClass(types[0]);
		}
	}

}
