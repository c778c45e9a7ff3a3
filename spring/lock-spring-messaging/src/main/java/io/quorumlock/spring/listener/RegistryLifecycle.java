package io.quorumlock.spring.listener;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.log.Loggers;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.function.SingletonSupplier;

/**
 * Notices when a RabbitMQ or JMS registry is stopped or started. These registries keep no
 * state, so stopping one on a follower would leave no trace, and its containers would
 * start with the next term.
 * <p>
 * At shutdown, the registry would also stop the containers of the leader before they have
 * finished their prefetched messages, so it has to wait for them.
 * <p>
 * The registry bean is replaced with a proxy. A subclass of the application is left
 * alone, because it may have final methods.
 */
public final class RegistryLifecycle<R extends SmartLifecycle> implements BeanPostProcessor {

	private static final Logger logger = Loggers.get(RegistryLifecycle.class);

	private final Class<R> type;

	private final Function<R, Collection<?>> members;

	private final Supplier<RoleContainers> containers;

	/**
	 * Creates the post-processor for one type of registry.
	 * @param members returns the containers of a registry
	 */
	public RegistryLifecycle(Class<R> type, Function<R, Collection<?>> members, Supplier<RoleContainers> containers) {
		this.type = type;
		this.members = members;
		this.containers = SingletonSupplier.of(containers);
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		return (bean.getClass() == this.type)
				? ListenerProxies.around(this.type, bean, (call) -> intercept(call, this.type.cast(bean))) : bean;
	}

	private @Nullable Object intercept(MethodInvocation call, R registry) throws Throwable {
		boolean starts = call.getMethod().getName().equals("start");
		if ((!starts && !call.getMethod().getName().equals("stop")) || this.containers.get().isEmpty()) {
			return call.proceed();
		}
		RoleContainers all = this.containers.get();
		List<ControlThread> threads = membersOf(registry).flatMap(all::threadsOf).toList();
		if (!threads.isEmpty() && !all.applicationRuns() && call.getArguments().length == 1
				&& call.getArguments()[0] instanceof Runnable callback) {
			CompletableFuture<?> unused = CompletableFuture
				.allOf(membersOf(registry).map(this::shutDown).toArray(CompletableFuture<?>[]::new))
				.whenComplete((done, failure) -> callback.run());
			return null;
		}
		if (!starts) {
			// The registry itself stops the containers, so that it waits for their
			// listeners
			threads.forEach((thread) -> thread.control().expectStop());
		}
		Object result = call.proceed();
		RoleContainers.awaitBriefly(threads.stream().filter((thread) -> !starts || startsWithRegistry(thread)),
				(thread) -> thread.submit((control) -> control.setWanted(starts)));
		return result;
	}

	private static boolean startsWithRegistry(ControlThread thread) {
		return thread.control().container().lifecycle() instanceof SmartLifecycle container
				&& (container.isAutoStartup() || container.isRunning());
	}

	private CompletableFuture<Void> shutDown(SmartLifecycle container) {
		CompletableFuture<Void> done = new CompletableFuture<>();
		ControlThread thread = this.containers.get().threadsOf(container).findAny().orElse(null);
		if (thread != null) {
			CompletableFuture<Void> unused = thread.submit((control) -> control.shutDown(done));
			return done;
		}
		try {
			container.stop(() -> done.complete(null));
		}
		catch (RuntimeException ex) {
			logger.warn("Could not stop {}, so it may still receive messages. Look at the cause", container, ex);
			done.complete(null);
		}
		return done;
	}

	private Stream<SmartLifecycle> membersOf(R registry) {
		return this.members.apply(registry).stream().map(SmartLifecycle.class::cast);
	}

}
