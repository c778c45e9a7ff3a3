package io.quorumlock.spring.listener;

import java.util.EnumSet;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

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
import org.springframework.kafka.event.ConsumerStoppingEvent;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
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
		this.registrations.attach("org.springframework.kafka.", () -> {
			KafkaListenerEndpointRegistry registry = this.registrations.watch(KafkaListenerEndpointRegistry.class,
					registrar.getEndpointRegistry(),
					KafkaListenerConfigUtils.KAFKA_LISTENER_ENDPOINT_REGISTRY_BEAN_NAME, Kafka::new);
			if (registry != null) {
				registrar.setEndpointRegistry(registry);
			}
		});
	}

	/**
	 * Returns whether a container may still deliver records. It also asks the children of
	 * a concurrent container, which reports its stop before it has told them.
	 */
	static boolean takesMessages(SmartLifecycle container) {
		return container.isRunning() || (container instanceof ConcurrentMessageListenerContainer<?, ?> concurrent
				&& concurrent.getContainers().stream().anyMatch(SmartLifecycle::isRunning));
	}

	private final class Kafka implements BrokerAdapter {

		private @Nullable KafkaErrorHandling errors;

		/**
		 * Whether the listener is one method without an error handler, so that each call
		 * ends in the same way.
		 */
		private boolean plain;

		@Override
		public @Nullable Listener listenerOf(Object endpoint) {
			if (!(endpoint instanceof MethodKafkaListenerEndpoint<?, ?> method) || method.getBean() == null) {
				return null;
			}
			boolean onClass = endpoint instanceof MultiMethodKafkaListenerEndpoint;
			// The endpoints of retry topics refer to their bean indirectly
			if (method.getBean() instanceof EndpointHandlerMethod handler) {
				Object bean = handler.resolveBean(KafkaListeners.this.beans);
				return new Listener(bean,
						(onClass || handler instanceof EndpointHandlerMultiMethod) ? null : handler.getMethod());
			}
			return new Listener(method.getBean(), onClass ? null : method.getMethod());
		}

		@Override
		public void prepareEndpoint(Object endpoint, LeaderListener listener, Supplier<ContainerControl> control) {
			this.errors = new KafkaErrorHandling(control);
			KafkaListenerErrorHandler own = ForeignField.KAFKA_ERROR_HANDLER
				.readRequired(MethodKafkaListenerEndpoint.class, endpoint, KafkaListenerErrorHandler.class);
			this.plain = own == null && !(endpoint instanceof MultiMethodKafkaListenerEndpoint);
			boolean asynchronous = listener.methods()
				.stream()
				.anyMatch((method) -> ReturnStyle.of(method) != ReturnStyle.DIRECT);
			if (asynchronous) {
				KafkaErrorHandling.checkQueuedFailures();
			}
			if (own != null || asynchronous) {
				((MethodKafkaListenerEndpoint<?, ?>) endpoint).setErrorHandler(this.errors.ofListener(own));
			}
		}

		@Override
		public void prepare(SmartLifecycle container, ContainerControl control) {
			if (container instanceof AbstractMessageListenerContainer<?, ?> kafka) {
				if (this.plain && !hasManualAckMode(kafka) && !commitsAutomatically(kafka)
						&& !KafkaErrorHandling.isTransactional(kafka.getContainerProperties())) {
					KafkaEarlyCommits.prevent(kafka);
				}
				KafkaErrorHandling handling = Objects.requireNonNull(this.errors);
				handling.guard(kafka);
				KafkaListeners.this.registrations.listen(ConsumerStoppingEvent.class, (event) -> {
					if (kafka.equals(event.getContainer(Object.class))) {
						handling.handleQueuedFailures(event.getSource());
					}
				});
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
			if (KafkaEarlyCommits.affect(kafka)) {
				warnings.accept("can lose records when the leader changes, because its container does not wait for "
						+ "asynchronous calls before it commits. Make the listener synchronous. On Spring Boot 3.5, a "
						+ "record filter or @RetryableTopic hides from the container that a listener is asynchronous");
			}
			if (commitsAutomatically(kafka)) {
				warnings.accept("can lose records when the leader loses its role, because its consumer commits "
						+ "records that were not handled. Set spring.kafka.consumer.enable-auto-commit=false");
			}
		}

		private static boolean commitsAutomatically(AbstractMessageListenerContainer<?, ?> container) {
			String key = ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG;
			Object value = container.getContainerProperties().getKafkaConsumerProperties().get(key);
			ConsumerFactory<?, ?> consumers = ForeignField.KAFKA_CONSUMER_FACTORY
				.readRequired(AbstractMessageListenerContainer.class, container, ConsumerFactory.class);
			if (value == null && consumers != null) {
				value = consumers.getConfigurationProperties().get(key);
			}
			return Boolean.parseBoolean(Objects.toString(value).strip());
		}

		@Override
		public boolean takesMessages(SmartLifecycle container) {
			return KafkaListeners.takesMessages(container);
		}

		@Override
		public boolean acknowledgesManually(SmartLifecycle container, LeaderListener listener) {
			return hasManualAckMode(container);
		}

		private boolean hasManualAckMode(SmartLifecycle container) {
			return container instanceof AbstractMessageListenerContainer<?, ?> kafka
					&& EnumSet.of(AckMode.MANUAL, AckMode.MANUAL_IMMEDIATE)
						.contains(kafka.getContainerProperties().getAckMode());
		}

		@Override
		public boolean hasFailed(SmartLifecycle container) {
			return !((MessageListenerContainer) container).isInExpectedState();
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
