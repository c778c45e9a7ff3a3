package io.quorumlock.spring.listener;

import java.lang.reflect.Method;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;

/**
 * Hides the differences between Spring's support for Kafka, RabbitMQ and JMS. All three
 * have endpoints, registries and containers, which are alike but share no types. Each
 * listener has an instance of its own.
 */
interface BrokerAdapter {

	/**
	 * Returns the listener behind an endpoint, or {@code null} if the endpoint does not
	 * call a method of a bean.
	 */
	@Nullable Listener listenerOf(Object endpoint);

	/**
	 * Adapts an endpoint before the container of its {@code @LeaderOnly} listener is
	 * created.
	 * @param control supplies the control of that container, once it exists
	 */
	default void prepareEndpoint(Object endpoint, LeaderListener listener, Supplier<ContainerControl> control) {
	}

	/**
	 * Configures a container that is not initialized yet, so that it stops quickly and
	 * acknowledges no message once the role is gone.
	 */
	default void prepare(SmartLifecycle container, ContainerControl control) {
	}

	/** Reports each setting of an initialized container that can lose messages. */
	void inspect(SmartLifecycle container, Consumer<String> warnings);

	/** Returns whether the container would call its listener with another message. */
	default boolean takesMessages(SmartLifecycle container) {
		return isRunning(container);
	}

	/** Returns whether the container runs, and nobody has begun to stop it. */
	default boolean isRunning(SmartLifecycle container) {
		return container.isRunning();
	}

	/** Returns whether the listener's own code can acknowledge or reject a message. */
	boolean acknowledgesManually(SmartLifecycle container, LeaderListener listener);

	/** See {@link ManagedContainer#hasFailed}. */
	default boolean hasFailed(SmartLifecycle container) {
		return false;
	}

	/** See {@link ManagedContainer#finishesFetched}. */
	default boolean finishesFetched() {
		return false;
	}

	/** See {@link ManagedContainer#drains}. */
	default boolean drains(HandOverDeadline handOver) {
		return false;
	}

	/** Stops the container in a way that lets it start again. */
	default void stop(SmartLifecycle container, Runnable callback) {
		container.stop(callback);
	}

	void setAutoStartup(SmartLifecycle container, boolean autoStartup);

	/**
	 * Returns whether the registry keeps its own running state. A registry that does not
	 * keep one counts as running only while one of its containers is running.
	 */
	default boolean isRegistryStateful() {
		return false;
	}

	/**
	 * The target of an endpoint.
	 *
	 * @param method the method, or {@code null} for a listener on the class
	 */
	record Listener(Object bean, @Nullable Method method) {

	}

}
