package io.quorumlock.spring.method;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/**
 * Whether a method is a message listener, and of which kind. The caller of a listener
 * treats a normal return as success, so skipping the method would lose the message.
 * Annotations and interfaces are recognized by name, so none of the messaging libraries
 * has to be on the class path.
 */
public enum ListenerKind {

	/** The method is not a message listener. */
	NONE,

	/**
	 * A Kafka, RabbitMQ or JMS listener, whose container this library starts and stops
	 * with the leadership.
	 */
	MANAGED,

	/** A listener whose container only the application can start and stop. */
	UNMANAGED,

	/**
	 * An endpoint of Spring Integration that consumes messages. Unlike the other kinds,
	 * it is skipped by default, because every instance may have the same messages.
	 */
	ENDPOINT,

	/** A listener for events that Spring Modulith stores until they are handled. */
	PERSISTENT_EVENT;

	private static final String KAFKA = "org.springframework.kafka.annotation.";

	private static final String RABBIT = "org.springframework.amqp.rabbit.annotation.";

	private static final String JMS = "org.springframework.jms.annotation.";

	private static final String PULSAR = "org.springframework.pulsar.";

	private static final String SQS = "io.awspring.cloud.sqs.annotation.";

	private static final Set<String> HANDLERS = Set.of(KAFKA + "KafkaHandler", RABBIT + "RabbitHandler");

	private static final Set<String> MANAGED_ANNOTATIONS = Set.of(KAFKA + "KafkaListener", KAFKA + "KafkaListeners",
			KAFKA + "KafkaHandler", KAFKA + "DltHandler", RABBIT + "RabbitListener", RABBIT + "RabbitListeners",
			RABBIT + "RabbitHandler", JMS + "JmsListener", JMS + "JmsListeners");

	private static final Set<String> UNMANAGED_ANNOTATIONS = Set.of(SQS + "SqsListener", SQS + "SqsHandler",
			"io.awspring.cloud.messaging.listener.annotation.SqsListener", PULSAR + "annotation.PulsarListener",
			PULSAR + "annotation.PulsarListeners", PULSAR + "annotation.PulsarReader",
			PULSAR + "reactive.config.annotation.ReactivePulsarListener",
			"org.springframework.amqp.client.annotation.AmqpListener",
			"com.azure.spring.messaging.servicebus.implementation.core.annotation.ServiceBusListener");

	private static final Set<String> ENDPOINT_ANNOTATIONS = Stream
		.of("ServiceActivator", "Transformer", "Filter", "Router", "Splitter", "Aggregator")
		.flatMap((name) -> Stream.of(name, name + "s"))
		.map("org.springframework.integration.annotation."::concat)
		.collect(Collectors.toUnmodifiableSet());

	/** Interfaces whose {@link #CALLBACKS} are called by a container. */
	private static final Set<String> INTERFACES = Set.of("jakarta.jms.MessageListener",
			"org.springframework.jms.listener.SessionAwareMessageListener",
			"org.springframework.kafka.listener.GenericMessageListener",
			"org.springframework.amqp.core.MessageListener", "io.awspring.cloud.sqs.listener.MessageListener",
			"io.awspring.cloud.sqs.listener.AsyncMessageListener", "org.apache.pulsar.client.api.MessageListener",
			"org.apache.pulsar.client.api.ReaderListener", PULSAR + "reactive.listener.ReactivePulsarMessageHandler",
			"org.apache.rocketmq.spring.core.RocketMQListener");

	private static final Set<String> CALLBACKS = Set.of("onMessage", "onMessageBatch", "received");

	private static final Set<String> MODULITH_ANNOTATIONS = Set.of(
			"org.springframework.modulith.events.ApplicationModuleListener",
			"org.springframework.modulith.ApplicationModuleListener");

	private static final String TRANSACTIONAL_LISTENER = "org.springframework.transaction.event."
			+ "TransactionalEventListener";

	private static final String MODULITH_REGISTRY = "org.springframework.modulith.events.core.EventPublicationRegistry";

	private static final String STREAM = "org.springframework.cloud.stream.function.FunctionConfiguration";

	private static final List<String> REACTIVE_INPUTS = List.of("reactor.core.publisher.",
			"org.reactivestreams.Publisher", "reactor.util.function.Tuple");

	/** Returns the kind of a method of a bean. */
	public static ListenerKind of(Class<?> type, Method method) {
		MergedAnnotations annotations = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
		if (hasAny(annotations, MANAGED_ANNOTATIONS)) {
			return MANAGED;
		}
		if (hasAny(annotations, UNMANAGED_ANNOTATIONS) || implementsListener(type, method)
				|| isStreamFunction(type, method)) {
			return UNMANAGED;
		}
		if (hasAny(annotations, ENDPOINT_ANNOTATIONS)) {
			return ENDPOINT;
		}
		return (hasAny(annotations, MODULITH_ANNOTATIONS) || isStoredByModulith(type, annotations)) ? PERSISTENT_EVENT
				: NONE;
	}

	/** Returns whether the method handles messages for a listener on its class. */
	public static boolean isHandler(Method method) {
		return hasAny(MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY), HANDLERS);
	}

	/**
	 * Returns whether the method creates a function that Spring Cloud Stream may bind to
	 * a destination.
	 */
	public static boolean createsStreamFunction(Class<?> type, Method method) {
		return List.of(Consumer.class, Function.class).contains(method.getReturnType())
				&& MergedAnnotations.from(method).isPresent("org.springframework.context.annotation.Bean")
				&& ClassUtils.isPresent(STREAM, type.getClassLoader());
	}

	/**
	 * Returns whether the method is a function of Spring Cloud Stream that gets all its
	 * messages in one call, as a publisher or a tuple of publishers.
	 */
	public static boolean isReactiveStreamFunction(Class<?> type, Method method) {
		if (!isStreamFunction(type, method) || method.getParameterCount() != 1) {
			return false;
		}
		Class<?> input = ResolvableType.forMethodParameter(method, 0, type).toClass();
		return isReactive(input);
	}

	/** Returns whether any parameter of a method is a publisher or a tuple. */
	public static boolean takesPublisher(Method method) {
		return Stream.of(method.getParameterTypes()).anyMatch(ListenerKind::isReactive);
	}

	private static boolean isReactive(Class<?> type) {
		return REACTIVE_INPUTS.stream().anyMatch(type.getName()::startsWith);
	}

	private static boolean hasAny(MergedAnnotations annotations, Set<String> names) {
		return annotations.stream().anyMatch((annotation) -> names.contains(annotation.getType().getName()));
	}

	private static boolean implementsListener(Class<?> type, Method method) {
		return CALLBACKS.contains(method.getName()) && extendsListener(type);
	}

	private static boolean extendsListener(Class<?> type) {
		Class<?> parent = type.getSuperclass();
		return INTERFACES.contains(type.getName()) || (parent != null && extendsListener(parent))
				|| List.of(type.getInterfaces()).stream().anyMatch(ListenerKind::extendsListener);
	}

	private static boolean isStreamFunction(Class<?> type, Method method) {
		boolean functional = (Consumer.class.isAssignableFrom(type) && method.getName().equals("accept"))
				|| (Function.class.isAssignableFrom(type) && method.getName().equals("apply"));
		return functional && ClassUtils.isPresent(STREAM, type.getClassLoader());
	}

	/** Spring Modulith stores an event for each listener that runs after the commit. */
	private static boolean isStoredByModulith(Class<?> type, MergedAnnotations annotations) {
		MergedAnnotation<?> listener = annotations.get(TRANSACTIONAL_LISTENER);
		return listener.isPresent() && listener.hasDefaultValue("phase")
				&& ClassUtils.isPresent(MODULITH_REGISTRY, type.getClassLoader());
	}

}
