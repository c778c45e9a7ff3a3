package io.quorumlock.spring.listener;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.quorumlock.spring.leader.LeaderDefinitionReader;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Sees each listener endpoint on its way into the application's registry, and hands the
 * containers of {@code @LeaderOnly} listeners to {@link RoleContainers}. The registry and
 * the containers remain the application's own objects.
 * <p>
 * The registry is watched through a proxy rather than a subclass, because the signatures
 * of Spring AMQP's registry differ between the supported versions.
 */
public final class EndpointRegistrations implements ApplicationListener<ContextRefreshedEvent> {

	private static final Logger logger = LoggerFactory.getLogger(EndpointRegistrations.class);

	private final RoleContainers containers;

	private final LeaderDefinitionReader reader;

	private final BooleanSupplier hasRoles;

	private final ApplicationContext context;

	private final List<Runnable> afterRefresh = new ArrayList<>();

	private boolean refreshed;

	/**
	 * Creates an instance that watches no registry yet.
	 * @param hasRoles whether any bean has a {@code @LeaderOnly} method. If none has, the
	 * registries are left alone
	 */
	public EndpointRegistrations(RoleContainers containers, LeaderDefinitionReader reader, BooleanSupplier hasRoles,
			ApplicationContext context) {
		this.containers = containers;
		this.reader = reader;
		this.hasRoles = hasRoles;
		this.context = context;
	}

	/**
	 * Returns the registry that a registrar should use from now on.
	 * @param configured the registry that the application has set on the registrar
	 * @param beanName the name of the default registry
	 * @return a proxy for the application's registry, or {@code configured} if there is
	 * nothing to watch
	 */
	<R extends SmartLifecycle> @Nullable R watch(Class<R> type, @Nullable R configured, String beanName,
			Supplier<BrokerAdapter> brokers) {
		if (!this.hasRoles.getAsBoolean() || (configured == null && !this.context.containsBean(beanName))) {
			return configured;
		}
		R registry = (configured != null) ? configured : this.context.getBean(beanName, type);
		return type.cast(ListenerProxies.around(type, registry,
				(call) -> call.getMethod().getName().equals("registerListenerContainer")
						? register(call, registry, brokers.get()) : call.proceed()));
	}

	private @Nullable Object register(MethodInvocation call, SmartLifecycle registry, BrokerAdapter broker)
			throws Throwable {
		@Nullable Object[] arguments = call.getArguments();
		Object endpoint = arguments[0];
		Object factory = arguments[1];
		BrokerAdapter.Listener target = (endpoint != null) ? broker.listenerOf(endpoint) : null;
		LeaderListener listener = (target != null) ? LeaderListener.of(target, this.reader) : null;
		if (endpoint == null || factory == null || listener == null) {
			return call.proceed();
		}
		Registration registration = new Registration(listener, registry, broker);
		broker.prepareEndpoint(endpoint, listener, () -> registration.thread().control());
		arguments[1] = ListenerProxies.around(call.getMethod().getParameterTypes()[1], factory,
				(creation) -> registration.created(creation.proceed()));
		if (arguments.length > 2) {
			// Clear startImmediately, or a listener that is registered late would start
			// on a follower
			arguments[2] = false;
		}
		Object result = call.proceed();
		registration.end();
		return result;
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

		@Nullable Object created(@Nullable Object result) {
			if (result instanceof SmartLifecycle container) {
				RoleContainers all = EndpointRegistrations.this.containers;
				ControlThread created = all.create(new BrokerContainer(this.listener, container,
						container.isAutoStartup(), this.broker, this.registry, all::applicationRuns));
				this.broker.prepare(container, created.control());
				this.thread = created;
			}
			return result;
		}

		void end() {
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

}
