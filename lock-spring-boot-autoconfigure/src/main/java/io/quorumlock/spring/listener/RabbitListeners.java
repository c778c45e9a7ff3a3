package io.quorumlock.spring.listener;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.Lease;
import io.quorumlock.spring.boot.ForeignField;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.amqp.ImmediateRequeueAmqpException;
import org.springframework.amqp.core.AcknowledgeMode;
import org.springframework.amqp.rabbit.annotation.RabbitListenerConfigurer;
import org.springframework.amqp.rabbit.config.RabbitListenerConfigUtils;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.MethodRabbitListenerEndpoint;
import org.springframework.amqp.rabbit.listener.MultiMethodRabbitListenerEndpoint;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistrar;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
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
		RabbitListenerEndpointRegistry registry = this.registrations.watch(RabbitListenerEndpointRegistry.class,
				registrar.getEndpointRegistry(), RabbitListenerConfigUtils.RABBIT_LISTENER_ENDPOINT_REGISTRY_BEAN_NAME,
				new Rabbit());
		if (registry != null) {
			registrar.setEndpointRegistry(registry);
		}
	}

	private static final class Rabbit implements Broker {

		@Override
		public @Nullable Listener listenerOf(Object endpoint) {
			if (endpoint instanceof MethodRabbitListenerEndpoint method && method.getBean() != null) {
				return new Listener(method.getBean(),
						(endpoint instanceof MultiMethodRabbitListenerEndpoint) ? null : method.getMethod());
			}
			return null;
		}

		@Override
		public void prepare(SmartLifecycle container, ContainerControl control) {
			if (container instanceof AbstractMessageListenerContainer rabbit) {
				List<Advice> chain = new ArrayList<>();
				chain.add(new Requeue(control));
				if (ListenerProxies.read(AbstractMessageListenerContainer.class, ForeignField.RABBIT_ADVICE_CHAIN,
						rabbit) instanceof Advice[] own) {
					chain.addAll(List.of(own));
				}
				rabbit.setAdviceChain(chain.toArray(Advice[]::new));
				// A forced stop returns prefetched messages to the queue, so that they do
				// not delay the hand-over. A direct container is left out, because an
				// idle one would notice a forced stop only at its timeout.
				if (!(rabbit instanceof DirectMessageListenerContainer)) {
					rabbit.setForceStop(true);
				}
			}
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

		/**
		 * Stops a direct container without a callback. After a stop with a callback, the
		 * direct container of Spring AMQP 3.2 cannot start again. It also never calls
		 * back if it has not reached its broker.
		 */
		@Override
		public void stop(SmartLifecycle container, Runnable callback) {
			if (container instanceof DirectMessageListenerContainer) {
				container.stop();
				callback.run();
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

	/**
	 * Requeues a message if the role is gone before or after the listener runs. It is the
	 * outermost advice, because the application's retries and error handlers would
	 * otherwise reject the message for good, or swallow the exception.
	 */
	private record Requeue(ContainerControl control) implements MethodInterceptor {

		@Override
		public @Nullable Object invoke(MethodInvocation delivery) throws Throwable {
			try (Lease workLease = this.control.enter()) {
				if (workLease != null) {
					try {
						Object result = delivery.proceed();
						if (workLease.isHeld()) {
							return result;
						}
					}
					catch (Exception ex) {
						if (workLease.isHeld()) {
							throw ex;
						}
					}
				}
			}
			this.control.handsBack();
			// The exception has no cause, because a cause could overrule the requeue
			throw new ImmediateRequeueAmqpException("The message returns to its queue, because this instance does not "
					+ "lead role '" + this.control.container().role() + "'");
		}

	}

}
