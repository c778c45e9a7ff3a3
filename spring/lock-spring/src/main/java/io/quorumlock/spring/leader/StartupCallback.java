package io.quorumlock.spring.leader;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Recognizes methods that Spring calls only while the application starts. An instance is
 * never the leader at that time, because it only campaigns once it accepts traffic.
 */
final class StartupCallback {

	private static final Map<Class<?>, String> CALLBACKS = Map.of(ApplicationRunner.class, "run",
			CommandLineRunner.class, "run", Lifecycle.class, "start", SmartInitializingSingleton.class,
			"afterSingletonsInstantiated");

	private StartupCallback() {
	}

	static boolean is(Class<?> type, Method method) {
		List<Class<?>> events = events(type, method);
		return (!events.isEmpty() && events.stream().allMatch(StartupCallback::isOfStart)) || CALLBACKS.entrySet()
			.stream()
			.anyMatch((callback) -> callback.getValue().equals(method.getName())
					&& overrides(callback.getKey(), type, method));
	}

	/** Returns the types of the events that a method listens to, if any. */
	static List<Class<?>> events(Class<?> type, Method method) {
		EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		if (listener != null && listener.classes().length > 0) {
			return List.of(listener.classes());
		}
		boolean listens = listener != null
				|| (method.getName().equals("onApplicationEvent") && ApplicationListener.class.isAssignableFrom(type));
		return listens ? List.of(method.getParameterTypes()) : List.of();
	}

	private static boolean isOfStart(Class<?> event) {
		return SpringApplicationEvent.class.isAssignableFrom(event) || event == ContextRefreshedEvent.class;
	}

	private static boolean overrides(Class<?> callback, Class<?> type, Method method) {
		return callback.isAssignableFrom(type)
				&& ClassUtils.hasMethod(callback, method.getName(), method.getParameterTypes());
	}

}
