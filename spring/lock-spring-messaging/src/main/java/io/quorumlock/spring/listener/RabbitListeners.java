package io.quorumlock.spring.listener;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.spring.boot.ForeignField;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

import org.springframework.amqp.core.AcknowledgeMode;
import org.springframework.amqp.rabbit.annotation.RabbitListenerConfigurer;
import org.springframework.amqp.rabbit.config.RabbitListenerConfigUtils;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.ListenerContainerConsumerFailedEvent;
import org.springframework.amqp.rabbit.listener.MethodRabbitListenerEndpoint;
import org.springframework.amqp.rabbit.listener.MultiMethodRabbitListenerEndpoint;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistrar;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.api.RabbitListenerErrorHandler;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.context.SmartLifecycle;

/** Makes the containers of RabbitMQ listeners follow the leader. */
public final class RabbitListeners implements RabbitListenerConfigurer {

	private final EndpointRegistrations registrations;

	public RabbitListeners(EndpointRegistrations registrations) {
		this.registrations = registrations;
	}

	@Override
	public void configureRabbitListeners(RabbitListenerEndpointRegistrar registrar) {
		this.registrations.attach("org.springframework.amqp.", () -> {
			RabbitListenerEndpointRegistry registry = this.registrations.watch(RabbitListenerEndpointRegistry.class,
					registrar.getEndpointRegistry(),
					RabbitListenerConfigUtils.RABBIT_LISTENER_ENDPOINT_REGISTRY_BEAN_NAME, Rabbit::new);
			if (registry != null) {
				registrar.setEndpointRegistry(registry);
			}
		});
	}

	private final class Rabbit implements BrokerAdapter {

		private volatile @Nullable RabbitDrain drain;

		private volatile boolean failed;

		@Override
		public @Nullable Listener listenerOf(Object endpoint) {
			if (endpoint instanceof MethodRabbitListenerEndpoint method && method.getBean() != null) {
				return new Listener(method.getBean(),
						(endpoint instanceof MultiMethodRabbitListenerEndpoint) ? null : method.getMethod());
			}
			return null;
		}

		/**
		 * Guards the listener's error handler with a proxy, as its signature differs
		 * between the supported versions.
		 */
		@Override
		public void prepareEndpoint(Object endpoint, LeaderListener listener, Supplier<ContainerControl> control) {
			Object own = ForeignField.RABBIT_ERROR_HANDLER.readRequired(MethodRabbitListenerEndpoint.class, endpoint,
					RabbitListenerErrorHandler.class);
			if (own != null) {
				MethodInterceptor guard = (call) -> {
					for (Object argument : call.getArguments()) {
						if (argument instanceof Exception failure && control.get().handsBack()) {
							throw failure;
						}
					}
					return call.proceed();
				};
				((MethodRabbitListenerEndpoint) endpoint).setErrorHandler((RabbitListenerErrorHandler) ListenerProxies
					.around(RabbitListenerErrorHandler.class, own, guard));
			}
		}

		@Override
		public void prepare(SmartLifecycle container, ContainerControl control) {
			if (container instanceof AbstractMessageListenerContainer rabbit) {
				RabbitDrain created = new RabbitDrain(rabbit, control);
				List<Advice> chain = new ArrayList<>();
				chain.add(new RabbitRequeue(rabbit, control, created));
				Advice[] own = ForeignField.RABBIT_ADVICE_CHAIN.readRequired(AbstractMessageListenerContainer.class,
						rabbit, Advice[].class);
				if (own != null) {
					Stream.of(own).map(RabbitRetry::guard).forEach(chain::add);
				}
				rabbit.setAdviceChain(chain.toArray(Advice[]::new));
				this.drain = created;
			}
			// A simple container reports a fatal failure after it has stopped. A direct
			// container keeps trying instead
			if (container instanceof SimpleMessageListenerContainer) {
				RabbitListeners.this.registrations.listen(ListenerContainerConsumerFailedEvent.class, (event) -> {
					if (container.equals(event.getSource()) && event.isFatal()) {
						this.failed = true;
					}
				});
			}
		}

		@Override
		public boolean acknowledgesManually(SmartLifecycle container, LeaderListener listener) {
			return container instanceof AbstractMessageListenerContainer rabbit
					&& rabbit.getAcknowledgeMode().isManual();
		}

		@Override
		public void inspect(SmartLifecycle container, Consumer<String> warnings) {
			if (!(container instanceof AbstractMessageListenerContainer rabbit)) {
				warnings.accept("can lose a message when the leader loses its role, because a "
						+ container.getClass().getSimpleName() + " cannot be made to return one. Make sure that its "
						+ "error handling does not acknowledge a NotLeaderException or a LeaseLostException");
			}
			else if (rabbit.getAcknowledgeMode() == AcknowledgeMode.NONE) {
				warnings.accept("loses its prefetched messages when the leader changes, because its acknowledge mode "
						+ "is NONE. Use AUTO or MANUAL");
			}
		}

		/**
		 * Also checks that the container is active, because {@code isRunning()} stays
		 * true until its blocking stop has returned.
		 */
		@Override
		public boolean isRunning(SmartLifecycle container) {
			return container.isRunning()
					&& (!(container instanceof AbstractMessageListenerContainer rabbit) || rabbit.isActive());
		}

		@Override
		public boolean hasFailed(SmartLifecycle container) {
			if (this.failed && isRunning(container)) {
				this.failed = false;
			}
			return this.failed;
		}

		@Override
		public boolean finishesFetched() {
			RabbitDrain present = this.drain;
			return present != null && present.isEnabled();
		}

		@Override
		public boolean drains(HandOverDeadline handOver) {
			RabbitDrain present = this.drain;
			return present != null && present.drains(handOver);
		}

		@Override
		public void stop(SmartLifecycle container, Runnable callback) {
			RabbitDrain present = this.drain;
			if (present != null) {
				present.stop(callback);
			}
			else {
				container.stop(callback);
			}
		}

		@Override
		public void setAutoStartup(SmartLifecycle container, boolean autoStartup) {
			if (container instanceof AbstractMessageListenerContainer rabbit) {
				rabbit.setAutoStartup(autoStartup);
			}
			else {
				// Set the property by name, because the common interface of the
				// containers has moved between the supported versions
				new BeanWrapperImpl(container).setPropertyValue("autoStartup", autoStartup);
			}
		}

	}

}
