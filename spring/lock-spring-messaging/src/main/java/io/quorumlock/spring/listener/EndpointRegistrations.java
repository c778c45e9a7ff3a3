package io.quorumlock.spring.listener;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import io.quorumlock.spring.leader.LeaderDefinitionReader;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Sees each listener endpoint on its way into the application's registry, and hands the
 * containers of {@code @LeaderOnly} listeners to {@link RoleContainers}. The registry and
 * the containers remain the application's own objects.
 * <p>
 * The registry is watched through a proxy rather than a subclass, because the signatures
 * of Spring AMQP's registry differ between the supported versions.
 * <p>
 * A later version of a messaging library may lack something that a {@link BrokerAdapter}
 * uses. The {@link LinkageError} then costs only the {@code @LeaderOnly} listeners: they
 * are not registered, so that nothing can start them without their guards.
 */
public final class EndpointRegistrations implements ApplicationListener<ContextRefreshedEvent> {

	private static final Logger logger = Loggers.get(EndpointRegistrations.class);

	private final RoleContainers containers;

	private final LeaderDefinitionReader reader;

	private final BooleanSupplier hasRoles;

	private final ConfigurableApplicationContext context;

	private final List<Runnable> afterRefresh = new ArrayList<>();

	private boolean refreshed;

	/**
	 * Creates an instance that intercepts no registry yet.
	 * @param hasRoles whether any bean has a {@code @LeaderOnly} method. If none has, the
	 * registries are left alone
	 */
	public EndpointRegistrations(RoleContainers containers, LeaderDefinitionReader reader, BooleanSupplier hasRoles,
			ConfigurableApplicationContext context) {
		this.containers = containers;
		this.reader = reader;
		this.hasRoles = hasRoles;
		this.context = context;
	}

	/**
	 * Runs the step that gives a registrar the result of {@link #watch}, unless the
	 * application has no role. If that step cannot be linked, no container can be held
	 * back, so an application with a {@code @LeaderOnly} listener fails to start.
	 * @param packagePrefix the package of the messaging library
	 */
	void attach(String packagePrefix, Runnable step) {
		try {
			if (this.hasRoles.getAsBoolean()) {
				step.run();
			}
		}
		catch (LinkageError ex) {
			for (String name : this.context.getBeanDefinitionNames()) {
				Class<?> type = this.context.getType(name, false);
				if (type != null && LeaderListener.isDeclaredIn(type, packagePrefix)) {
					throw new IllegalStateException("@LeaderOnly cannot keep the listeners of the bean '" + name
							+ "' from starting with this version of their messaging library. "
							+ IncompatibleLibraryWarning.REMEDY, ex);
				}
			}
			logger.debug("Could not intercept the listeners of {}, none of which is @LeaderOnly", packagePrefix, ex);
		}
	}

	/**
	 * Passes the events of a messaging library to a consumer, on the thread that
	 * publishes them. No bean listens for them, because it would need their class in
	 * every application.
	 */
	<E extends ApplicationEvent> void listen(Class<E> type, Consumer<E> consumer) {
		this.context.addApplicationListener(new EventForwarder<>(type, consumer));
	}

	/**
	 * Returns the registry that a registrar should use from now on.
	 * @param configured the registry that the application has set on the registrar
	 * @param beanName the name of the default registry
	 * @return a proxy for the application's registry, or {@code null} if it has none
	 */
	<R extends SmartLifecycle> @Nullable R watch(Class<R> type, @Nullable R configured, String beanName,
			Supplier<BrokerAdapter> brokers) {
		if (configured == null && !this.context.containsBean(beanName)) {
			return null;
		}
		R registry = (configured != null) ? configured : this.context.getBean(beanName, type);
		// Only the methods that register an endpoint have several parameters, whatever
		// their names are
		return type.cast(ListenerProxies.around(type, registry,
				(call) -> (call.getArguments().length > 1) ? register(call, registry, brokers) : call.proceed()));
	}

	private @Nullable Object register(MethodInvocation call, SmartLifecycle registry, Supplier<BrokerAdapter> brokers)
			throws Throwable {
		Object endpoint = call.getArguments()[0];
		Object factory = call.getArguments()[1];
		if (endpoint == null || factory == null) {
			return call.proceed();
		}
		BrokerAdapter broker;
		BrokerAdapter.Listener target;
		try {
			broker = brokers.get();
			target = broker.listenerOf(endpoint);
		}
		catch (LinkageError ex) {
			LeaderListener found = LeaderListener.ofUnknown(endpoint, this.reader);
			if (found == null) {
				return call.proceed();
			}
			this.containers.addUnguarded(found, ex);
			return null;
		}
		LeaderListener listener = (target != null) ? LeaderListener.of(target, this.reader) : null;
		return (listener != null) ? new Registration(listener, registry, broker).run(call, endpoint, factory)
				: call.proceed();
	}

	/**
	 * Keeps a container from starting together with the application. If its registry
	 * keeps no running state, {@code autoStartup} is restored after the refresh, so that
	 * the application can still stop and start all containers through the registry.
	 */
	private synchronized void suppressStart(SmartLifecycle container, BrokerAdapter broker) {
		if (container.isAutoStartup() && (broker.isRegistryStateful() || !this.refreshed)) {
			broker.setAutoStartup(container, false);
			if (!broker.isRegistryStateful()) {
				this.afterRefresh.add(() -> broker.setAutoStartup(container, true));
			}
		}
	}

	@Override
	public synchronized void onApplicationEvent(ContextRefreshedEvent event) {
		if (event.getApplicationContext().equals(this.context)) {
			this.refreshed = true;
			this.afterRefresh.forEach(Runnable::run);
			this.afterRefresh.clear();
		}
	}

	/** The registration of one endpoint whose listener runs on the leader. */
	private final class Registration {

		private final LeaderListener listener;

		private final SmartLifecycle registry;

		private final BrokerAdapter broker;

		private volatile @Nullable ControlThread thread;

		Registration(LeaderListener listener, SmartLifecycle registry, BrokerAdapter broker) {
			this.listener = listener;
			this.registry = registry;
			this.broker = broker;
		}

		@Nullable Object run(MethodInvocation call, Object endpoint, Object factory) throws Throwable {
			@Nullable Object[] arguments = call.getArguments();
			Object result;
			try {
				this.broker.prepareEndpoint(endpoint, this.listener, () -> thread().control());
				arguments[1] = ListenerProxies.around(call.getMethod().getParameterTypes()[1], factory,
						(creation) -> created(creation.proceed()));
				if (arguments.length > 2) {
					// Clear startImmediately, or a listener that is registered late would
					// start on a follower
					arguments[2] = false;
				}
				result = call.proceed();
			}
			catch (LinkageError ex) {
				if (this.thread != null) {
					// The registry may already have the container, and would start it
					throw ex;
				}
				EndpointRegistrations.this.containers.addUnguarded(this.listener, ex);
				return null;
			}
			end();
			return result;
		}

		private @Nullable Object created(@Nullable Object result) {
			if (result instanceof SmartLifecycle container) {
				RoleContainers all = EndpointRegistrations.this.containers;
				ControlThread created = all.create(new BrokerContainer(this.listener, container,
						container.isAutoStartup(), this.broker, this.registry, all::applicationRuns));
				this.broker.prepare(container, created.control());
				link(container);
				this.thread = created;
			}
			return result;
		}

		/**
		 * Makes the harmless calls that follow later, so that a {@link LinkageError}
		 * occurs before the registry has the container.
		 */
		private void link(SmartLifecycle container) {
			this.broker.inspect(container, (warning) -> {
			});
			this.broker.acknowledgesManually(container, this.listener);
			this.broker.setAutoStartup(container, container.isAutoStartup());
			this.broker.takesMessages(container);
			this.broker.hasFailed(container);
		}

		private void end() {
			SmartLifecycle container = (SmartLifecycle) thread().control().container().lifecycle();
			this.broker.inspect(container,
					(warning) -> logger.atWarn()
						.addKeyValue("role", this.listener.role())
						.log("The listener {} {}", this.listener.name(), warning));
			suppressStart(container, this.broker);
			if (this.broker.acknowledgesManually(container, this.listener)) {
				EndpointRegistrations.this.containers.addAcknowledging(this.listener.methods());
			}
			EndpointRegistrations.this.containers.add(thread(), this.listener.methods());
		}

		ControlThread thread() {
			return Objects.requireNonNull(this.thread, "The registry has not created a container");
		}

	}

	private record EventForwarder<E extends ApplicationEvent>(Class<E> type,
			Consumer<E> consumer) implements SmartApplicationListener {

		@Override
		public boolean supportsEventType(Class<? extends ApplicationEvent> eventType) {
			return this.type.isAssignableFrom(eventType);
		}

		@Override
		public void onApplicationEvent(ApplicationEvent event) {
			this.consumer.accept(this.type.cast(event));
		}

		/** Only the thread that publishes an event may use its Kafka consumer. */
		@Override
		public boolean supportsAsyncExecution() {
			return false;
		}

	}

}
