package io.quorumlock.spring.listener;

import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.quorumlock.spring.boot.ForeignField;
import io.quorumlock.spring.method.call.ReturnStyle;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.kafka.annotation.KafkaListenerConfigurer;
import org.springframework.kafka.config.KafkaListenerConfigUtils;
import org.springframework.kafka.config.KafkaListenerEndpointRegistrar;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.config.MultiMethodKafkaListenerEndpoint;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.support.EndpointHandlerMethod;
import org.springframework.kafka.support.EndpointHandlerMultiMethod;

/** Makes the containers of Kafka listeners follow the leader. */
public final class KafkaListeners implements KafkaListenerConfigurer {

	private final EndpointRegistrations registrations;

	private final BeanFactory beans;

	public KafkaListeners(EndpointRegistrations registrations, BeanFactory beans) {
		this.registrations = registrations;
		this.beans = beans;
	}

	@Override
	public void configureKafkaListeners(KafkaListenerEndpointRegistrar registrar) {
		KafkaListenerEndpointRegistry registry = this.registrations.watch(KafkaListenerEndpointRegistry.class,
				registrar.getEndpointRegistry(), KafkaListenerConfigUtils.KAFKA_LISTENER_ENDPOINT_REGISTRY_BEAN_NAME,
				new Kafka(this.beans));
		if (registry != null) {
			registrar.setEndpointRegistry(registry);
		}
	}

	/**
	 * Returns whether a container may still deliver records. It also asks the children of
	 * a concurrent container, which reports its stop before it has told them.
	 */
	static boolean takesMessages(SmartLifecycle container) {
		return container.isRunning() || (container instanceof ConcurrentMessageListenerContainer<?, ?> concurrent
				&& concurrent.getContainers().stream().anyMatch(SmartLifecycle::isRunning));
	}

	private record Kafka(BeanFactory beans) implements Broker {

		@Override
		public @Nullable Listener listenerOf(Object endpoint) {
			if (!(endpoint instanceof MethodKafkaListenerEndpoint<?, ?> method) || method.getBean() == null) {
				return null;
			}
			boolean onClass = endpoint instanceof MultiMethodKafkaListenerEndpoint;
			// The endpoints of retry topics refer to their bean indirectly
			if (method.getBean() instanceof EndpointHandlerMethod handler) {
				Object bean = handler.resolveBean(this.beans);
				return new Listener(bean,
						(onClass || handler instanceof EndpointHandlerMultiMethod) ? null : handler.getMethod());
			}
			return new Listener(method.getBean(), onClass ? null : method.getMethod());
		}

		@Override
		public void prepareEndpoint(Object endpoint, LeaderListener listener, BooleanSupplier handsBack) {
			KafkaListenerErrorHandler own = (KafkaListenerErrorHandler) ListenerProxies
				.read(MethodKafkaListenerEndpoint.class, ForeignField.KAFKA_ERROR_HANDLER, endpoint);
			if (own != null
					|| listener.methods().stream().anyMatch((method) -> ReturnStyle.of(method) != ReturnStyle.DIRECT)) {
				((MethodKafkaListenerEndpoint<?, ?>) endpoint)
					.setErrorHandler(KafkaErrorHandling.ofListener(own, handsBack));
			}
		}

		@Override
		public void prepare(SmartLifecycle container, ContainerControl control) {
			if (container instanceof AbstractMessageListenerContainer<?, ?> kafka) {
				KafkaErrorHandling.guard(kafka, control);
				// With auto-commit, an immediate stop would commit the unhandled rest of
				// the last poll
				if (!commitsAutomatically(kafka)) {
					kafka.getContainerProperties().setStopImmediate(true);
				}
			}
		}

		@Override
		public void inspect(SmartLifecycle container, Consumer<String> warnings) {
			if (!(container instanceof AbstractMessageListenerContainer<?, ?> kafka)) {
				warnings.accept("can lose a record when the leader loses its role, because a "
						+ container.getClass().getSimpleName() + " cannot be made to return one. Make sure that its "
						+ "error handling does not acknowledge a NotLeaderException or a LeaseLostException");
				return;
			}
			if (kafka.isAutoStartup()) {
				// Fail at startup if the group id is missing, as the application would
				// without @LeaderOnly
				kafka.checkGroupId();
			}
			if (commitsAutomatically(kafka)) {
				warnings.accept("can lose records when the leader loses its role, because its consumer commits "
						+ "records that were not handled. Set spring.kafka.consumer.enable-auto-commit=false");
			}
		}

		private static boolean commitsAutomatically(AbstractMessageListenerContainer<?, ?> container) {
			String key = ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG;
			Object value = container.getContainerProperties().getKafkaConsumerProperties().get(key);
			if (value == null && ListenerProxies.read(AbstractMessageListenerContainer.class,
					ForeignField.KAFKA_CONSUMER_FACTORY, container) instanceof ConsumerFactory<?, ?> consumers) {
				value = consumers.getConfigurationProperties().get(key);
			}
			return Boolean.parseBoolean(Objects.toString(value).strip());
		}

		@Override
		public boolean takesMessages(SmartLifecycle container) {
			return KafkaListeners.takesMessages(container);
		}

		@Override
		public void setAutoStartup(SmartLifecycle container, boolean autoStartup) {
			((MessageListenerContainer) container).setAutoStartup(autoStartup);
		}

		@Override
		public boolean isRegistryStateful() {
			return true;
		}

	}

}
