package io.quorumlock.spring.listener;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import io.quorumlock.spring.method.AnnotatedBeans;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.LeasedMethod;
import io.quorumlock.spring.method.ListenerKind;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Finds the input bindings of Spring Cloud Stream that cannot follow a role. It calls the
 * public methods of that library by name, because Spring Boot does not manage its
 * version. Thread-safe.
 */
final class StreamBindings {

	static final String BINDING = "org.springframework.cloud.stream.binder.Binding";

	static final String FUNCTION = "org.springframework.cloud.stream.function.BindableFunctionProxyFactory";

	static final String PROPERTIES = "org.springframework.cloud.stream.config.BindingServiceProperties";

	static final String CONSUMER = "org.springframework.cloud.stream.binder.ConsumerProperties";

	static final String SERVICE = "org.springframework.cloud.stream.binding.BindingService";

	private static final String PLACEHOLDER = SERVICE + "$LateBinding";

	private static final Logger logger = Loggers.get(StreamBindings.class);

	private final Set<String> heldBack = ConcurrentHashMap.newKeySet();

	private final LateBindings late = new LateBindings(this::hasPlaceholder);

	private final ApplicationContext context;

	StreamBindings(ApplicationContext context) {
		this.context = context;
	}

	/**
	 * Switches off the automatic startup of the bindings whose function is reactive and
	 * {@code @LeaderOnly}. Such a function is called once, at startup, when the instance
	 * is a follower. Its binding would then discard each message and acknowledge it.
	 */
	void holdBackReactiveFunctions(AnnotatedBeans beans) {
		Map<String, String> reactive = new HashMap<>();
		for (String bean : beans.names()) {
			for (LeasedMethod method : beans.methodsOf(bean)) {
				if (method.annotationType() == LeaderOnly.class
						&& ListenerKind.isReactiveStreamFunction(method.type(), method.method())) {
					reactive.put(bean, InvalidAnnotation.describe(method.type(), method.method()));
				}
			}
		}
		if (reactive.isEmpty()) {
			return;
		}
		try {
			for (Object function : functions()) {
				for (String bean : beansOf(function)) {
					String method = reactive.get(bean);
					if (method != null) {
						holdBack(function, method);
					}
				}
			}
		}
		catch (ReflectiveOperationException | RuntimeException | LinkageError ex) {
			IncompatibleLibraryWarning.warn(
					"The bindings of " + reactive.values() + " discard their messages instead of staying stopped",
					"Spring Cloud Stream does not show its bindings", ex);
		}
	}

	private void holdBack(Object function, String method) throws ReflectiveOperationException {
		for (String binding : inputsOf(function).toList()) {
			Object consumer = call(PROPERTIES, properties(), "getConsumerProperties", binding);
			type(CONSUMER).getMethod("setAutoStartup", boolean.class).invoke(consumer, false);
			if (this.heldBack.add(binding)) {
				logger.error("The binding '{}' stays stopped, because it would discard every message: {} is "
						+ "@LeaderOnly, but is called only once, with a publisher, before this instance can lead. Let "
						+ "the function take one message at a time, and add its binding to LeaderContainers. See the "
						+ "page 'Leaders and listeners' of the reference", binding, method);
			}
		}
	}

	LateBindings late() {
		return this.late;
	}

	/**
	 * Notes the input bindings of {@code @LeaderOnly} functions that wait to be added.
	 */
	void expectBindings(AnnotatedBeans beans) {
		if (!ClassUtils.isPresent(BINDING, this.context.getClassLoader())) {
			return;
		}
		try {
			for (Object function : functions()) {
				List<LeasedMethod> methods = Stream.of(beansOf(function))
					.filter(beans.names()::contains)
					.flatMap((bean) -> beans.methodsOf(bean).stream())
					.filter((method) -> method.annotationType() == LeaderOnly.class
							&& ListenerKind.of(method.type(), method.method()) == ListenerKind.UNMANAGED)
					.toList();
				if (!methods.isEmpty()) {
					expect(function, methods.get(0));
				}
			}
		}
		catch (ReflectiveOperationException | RuntimeException | LinkageError ex) {
			logger.debug("Cannot read the bindings, so late ones are not reported", ex);
		}
	}

	private void expect(Object function, LeasedMethod method) throws ReflectiveOperationException {
		for (String binding : inputsOf(function).toList()) {
			Object consumer = Objects.requireNonNull(call(PROPERTIES, properties(), "getConsumerProperties", binding));
			if (!this.heldBack.contains(binding) && Boolean.FALSE.equals(call(CONSUMER, consumer, "isAutoStartup"))) {
				this.late.expect(binding, method);
			}
		}
	}

	private boolean hasPlaceholder(String binding) {
		try {
			Object service = this.context.getBean(type(SERVICE));
			return call(SERVICE, service, "getConsumerBindings", binding) instanceof Collection<?> made
					&& made.stream().anyMatch(StreamBindings::isPlaceholder);
		}
		catch (ReflectiveOperationException | RuntimeException | LinkageError ex) {
			logger.debug("Cannot find out whether the binding '{}' is late", binding, ex);
			return false;
		}
	}

	private static boolean isPlaceholder(Object binding) {
		return binding.getClass().getName().equals(PLACEHOLDER);
	}

	/**
	 * Returns whether a container may be started on the leader. Reports a binding that
	 * will not start there.
	 */
	boolean admits(String role, Lifecycle container) {
		try {
			if (!ClassUtils.isPresent(BINDING, this.context.getClassLoader()) || !type(BINDING).isInstance(container)) {
				return true;
			}
			String binding = nameOf(container);
			if (this.heldBack.contains(binding)) {
				return false;
			}
			if (isPlaceholder(container)) {
				// If it is not reported as late, it is reported as stopped
				return !this.late.isMissing(binding);
			}
			this.late.added(binding);
			if (isInput(binding)
					&& !StringUtils.hasText((String) call(PROPERTIES, properties(), "getGroup", binding))) {
				logger.atError()
					.addKeyValue("role", role)
					.log("The leader of role '{}' cannot start the binding '{}', because Spring Cloud Stream does not "
							+ "start a stopped binding that has no group. Set spring.cloud.stream.bindings.{}.group to "
							+ "the same name on all instances", role, binding, binding);
			}
		}
		catch (ReflectiveOperationException | RuntimeException | LinkageError ex) {
			logger.debug("Cannot read the binding {}, so it is not checked", container, ex);
		}
		return true;
	}

	private boolean isInput(String binding) throws ReflectiveOperationException {
		for (Object function : functions()) {
			if (inputsOf(function).anyMatch(binding::equals)) {
				return true;
			}
		}
		return false;
	}

	private String nameOf(Object binding) throws ReflectiveOperationException {
		return String.valueOf(call(BINDING, binding, "getBindingName"));
	}

	private String[] beansOf(Object function) throws ReflectiveOperationException {
		String definition = String.valueOf(call(FUNCTION, function, "getFunctionDefinition"));
		return StringUtils.tokenizeToStringArray(definition, "|,");
	}

	private Collection<?> functions() throws ClassNotFoundException {
		return this.context.getBeansOfType(type(FUNCTION), false, false).values();
	}

	private Stream<String> inputsOf(Object function) throws ReflectiveOperationException {
		return ((Collection<?>) Objects.requireNonNull(call(FUNCTION, function, "getInputs"))).stream()
			.map(String::valueOf);
	}

	private Object properties() throws ClassNotFoundException {
		return this.context.getBean(type(PROPERTIES));
	}

	private @Nullable Object call(String type, Object target, String name, String... arguments)
			throws ReflectiveOperationException {
		Method method = type(type).getMethod(name, Stream.of(arguments).map(String::getClass).toArray(Class<?>[]::new));
		return method.invoke(target, (Object[]) arguments);
	}

	private Class<?> type(String name) throws ClassNotFoundException {
		return ClassUtils.forName(name, this.context.getClassLoader());
	}

}
