package io.quorumlock.spring.event;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.boot.ForeignField;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.util.ErrorHandler;

/**
 * A copy of the multicaster of an application context, with the listeners of one moment.
 * It chooses and calls listeners by Spring's rules, but can leave some of them out.
 */
final class ListenerSnapshot extends SimpleApplicationEventMulticaster {

	private static final Logger logger = Loggers.get(ListenerSnapshot.class);

	private static final String MULTICASTER = AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME;

	private final ConfigurableApplicationContext context;

	private final ConfigurableListableBeanFactory beans;

	private final List<ApplicationListener<?>> listeners = new ArrayList<>();

	private final List<String> beanNames = new ArrayList<>();

	private ListenerSnapshot(ConfigurableApplicationContext context, boolean onlyExisting) {
		super(context.getBeanFactory());
		this.context = context;
		this.beans = context.getBeanFactory();
		if (singleton(this.beans, MULTICASTER) instanceof SimpleApplicationEventMulticaster original) {
			// These calls remove nothing. No other public method lists the listeners
			original.removeApplicationListeners((listener) -> !this.listeners.add(listener));
			original.removeApplicationListenerBeans((name) -> !this.beanNames.add(name));
			setTaskExecutor(ForeignField.MULTICASTER_EXECUTOR.read(original, Executor.class));
			setErrorHandler(ForeignField.MULTICASTER_ERROR_HANDLER.read(original, ErrorHandler.class));
		}
		if (onlyExisting) {
			this.listeners.removeIf((listener) -> missingBeanOf(listener) != null);
			this.beanNames.removeIf((name) -> !(singleton(this.beans, name) instanceof ApplicationListener));
		}
		this.listeners.forEach(this::addApplicationListener);
		this.beanNames.forEach(this::addApplicationListenerBean);
	}

	/** Returns whether the multicaster of a context behaves like its copy. */
	static boolean supports(ConfigurableApplicationContext context) {
		Object original = singleton(context.getBeanFactory(), MULTICASTER);
		return (original != null) ? original.getClass() == SimpleApplicationEventMulticaster.class
				: !context.containsLocalBean(MULTICASTER);
	}

	/** Returns the listeners that can be called without creating a bean. */
	static ListenerSnapshot ofExisting(ConfigurableApplicationContext context) {
		return new ListenerSnapshot(context, true);
	}

	static ListenerSnapshot ofAll(ConfigurableApplicationContext context) {
		return new ListenerSnapshot(context, false);
	}

	boolean hasListenersOf(ListenerSnapshot other) {
		return this.listeners.equals(other.listeners) && this.beanNames.equals(other.beanNames);
	}

	/** Creates the lazy beans that listen to an event, without calling them. */
	void createListenersOf(Object event) {
		try {
			for (ApplicationListener<?> listener : listenersOf(wrap(event))) {
				String name = missingBeanOf(listener);
				if (name != null && this.beans.isSingleton(name)) {
					this.beans.getBean(name);
				}
			}
		}
		catch (RuntimeException | LinkageError ex) {
			// The delivery tries again, and reports the failure
			logger.debug("Cannot create a listener for {}", event, ex);
		}
	}

	/**
	 * Calls the listeners of an event that are not among its receivers yet, and adds
	 * them. An exception of one listener does not keep the event from the others.
	 */
	void deliver(Object event, Set<Object> receivers, Consumer<Throwable> failed) {
		ApplicationEvent wrapped = wrap(event);
		Collection<ApplicationListener<?>> found;
		try {
			found = listenersOf(wrapped);
		}
		catch (RuntimeException | Error ex) {
			failed.accept(ex);
			return;
		}
		for (ApplicationListener<?> listener : found) {
			try {
				if (receivers.add(withoutProxies(listener))) {
					call(listener, wrapped);
				}
			}
			catch (Throwable ex) {
				failed.accept(ex);
			}
		}
	}

	private void call(ApplicationListener<?> listener, ApplicationEvent event) {
		Executor executor = getTaskExecutor();
		if (executor == null || !listener.supportsAsyncExecution()) {
			invokeListener(listener, event);
			return;
		}
		try {
			executor.execute(() -> invokeListener(listener, event));
		}
		catch (RejectedExecutionException ex) {
			invokeListener(listener, event);
		}
	}

	private ApplicationEvent wrap(Object event) {
		return (event instanceof ApplicationEvent ready) ? ready : new PayloadApplicationEvent<>(this.context, event);
	}

	private Collection<ApplicationListener<?>> listenersOf(ApplicationEvent event) {
		return getApplicationListeners(event, ResolvableType.forInstance(event));
	}

	/** Returns the bean of an {@code @EventListener} method, unless it exists. */
	private @Nullable String missingBeanOf(ApplicationListener<?> listener) {
		String name = (listener instanceof ApplicationListenerMethodAdapter)
				? ForeignField.EVENT_LISTENER_BEAN.read(listener, String.class) : null;
		return (name != null && !this.beans.containsSingleton(name)) ? name : null;
	}

	/** Returns a finished singleton. It never waits for a bean that is being created. */
	private static @Nullable Object singleton(ConfigurableListableBeanFactory beans, String name) {
		return beans.containsSingleton(name) ? beans.getSingleton(name) : null;
	}

	/** Spring may first register a listener itself, and later its proxy. */
	private static Object withoutProxies(Object listener) {
		Object target = AopProxyUtils.getSingletonTarget(listener);
		return (target != null) ? withoutProxies(target) : listener;
	}

}
