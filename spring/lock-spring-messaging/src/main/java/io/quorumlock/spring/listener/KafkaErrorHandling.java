package io.quorumlock.spring.listener;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.spring.boot.ForeignField;
import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.kafka.clients.consumer.Consumer;
import org.jspecify.annotations.Nullable;

import org.springframework.kafka.KafkaException;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.DeliveryAttemptAware;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.kafka.listener.ManualAckListenerErrorHandler;
import org.springframework.kafka.listener.adapter.InvocationResult;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.messaging.Message;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps Spring for Apache Kafka from committing the offset of a record that failed
 * because the role is gone. That could happen in three places: the listener's own error
 * handler, the container's error handler, and the processor that runs after a rollback.
 * This class guards all three, and waits until the container has stopped, so that the
 * next leader begins with that record. All other failures are handled as the application
 * has configured.
 */
final class KafkaErrorHandling implements MethodInterceptor {

	/** The methods that decide what becomes of records that have failed. */
	private static final Set<String> DECISIONS = Set.of("handleOne", "handleRemaining", "handleBatch",
			"handleBatchAndReturnRemaining", "process", "processBatch");

	/**
	 * The method with which a consumer passes the failures of asynchronous calls to the
	 * error handler.
	 */
	static final String HANDLE_QUEUED = "handleAsyncFailure";

	private final Supplier<ContainerControl> control;

	/**
	 * Whether the listener is known to acknowledge out of order. Spring acknowledges a
	 * failed record of such a listener before the container's error handler sees it, so
	 * only {@link OfListener} can leave it to the next leader.
	 */
	private volatile boolean asynchronous;

	KafkaErrorHandling(Supplier<ContainerControl> control) {
		this.control = control;
	}

	@SuppressWarnings("unchecked")
	<K, V> void guard(AbstractMessageListenerContainer<K, V> container) {
		checkDecisions();
		CommonErrorHandler handler = container.getCommonErrorHandler();
		boolean transactional = isTransactional(container.getContainerProperties());
		if (handler != null || !transactional) {
			container.setCommonErrorHandler((CommonErrorHandler) ListenerProxies.around(CommonErrorHandler.class,
					(handler != null) ? handler : new DefaultErrorHandler(), this));
		}
		if (transactional) {
			container.setAfterRollbackProcessor(
					(AfterRollbackProcessor<K, V>) ListenerProxies.around(AfterRollbackProcessor.class,
							container.getAfterRollbackProcessor(), this, DeliveryAttemptAware.class));
		}
	}

	private static void checkDecisions() {
		Set<String> missing = new TreeSet<>(DECISIONS);
		Stream.of(CommonErrorHandler.class, AfterRollbackProcessor.class)
			.flatMap((type) -> Stream.of(type.getMethods()))
			.map(Method::getName)
			.forEach(missing::remove);
		if (!missing.isEmpty()) {
			IncompatibleLibraryWarning.warn("A @LeaderOnly listener may lose a record when the leader loses its role",
					"the error handlers of Spring for Apache Kafka lack the methods " + missing);
		}
	}

	/** Warns if {@link #handleQueuedFailures} would have no effect. */
	static void checkQueuedFailures() {
		Class<?> consumer = ForeignField.KAFKA_LISTENER_CONSUMER.typeIn(KafkaMessageListenerContainer.class);
		if (consumer != null && ReflectionUtils.findMethod(consumer, HANDLE_QUEUED) == null) {
			IncompatibleLibraryWarning.warn(
					"An asynchronous @LeaderOnly listener may lose failed records in a hand-over",
					consumer.getName() + " lacks the method " + HANDLE_QUEUED);
		}
	}

	@SuppressWarnings({ "deprecation", "removal" })
	static boolean isTransactional(ContainerProperties properties) {
		return properties.getKafkaAwareTransactionManager() != null || properties.getTransactionManager() != null;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation call) throws Throwable {
		String name = call.getMethod().getName();
		if (!DECISIONS.contains(name) || this.asynchronous) {
			return call.proceed();
		}
		if (!this.control.get().handsBack()) {
			try {
				guardRetries(call.getArguments());
				return call.proceed();
			}
			catch (RoleIsGone ex) {
				// The retries have ended before the recoverer was called
			}
		}
		if (name.equals("handleOne")) {
			return false;
		}
		// The container commits nothing if the handler throws. It logs the exception at
		// the level that is given here
		throw new KafkaException(
				"The record is left to the next leader, because this instance does not lead role '"
						+ this.control.get().container().role()
						+ "'. The next leader receives it again, so the listener must be idempotent",
				KafkaException.Level.DEBUG, null);
	}

	/**
	 * The handler of a batch retries it within one call, so the role can also end after
	 * that call has begun.
	 */
	private void guardRetries(@Nullable Object[] arguments) {
		if (arguments[arguments.length - 1] instanceof Runnable listener) {
			arguments[arguments.length - 1] = (Runnable) () -> {
				try {
					listener.run();
				}
				catch (RuntimeException ex) {
					if (this.control.get().handsBack()) {
						throw new RoleIsGone();
					}
					throw ex;
				}
			};
		}
	}

	/**
	 * Lets a consumer that is stopping handle the asynchronous failures since its last
	 * poll. It would otherwise commit those records without sending them to their retry
	 * topic.
	 * @param child the container of that one consumer
	 */
	void handleQueuedFailures(Object child) {
		Object consumer = this.asynchronous ? ForeignField.KAFKA_LISTENER_CONSUMER.read(child) : null;
		Method method = (consumer != null) ? ReflectionUtils.findMethod(consumer.getClass(), HANDLE_QUEUED) : null;
		if (method != null && method.trySetAccessible()) {
			ReflectionUtils.invokeMethod(method, consumer);
		}
	}

	/**
	 * Returns the error handler for a listener.
	 * @param own the handler that the listener names in its annotation, if any
	 */
	KafkaListenerErrorHandler ofListener(@Nullable KafkaListenerErrorHandler own) {
		// A method reference is linked here, which is before the container starts
		return new OfListener(own, this, Acknowledgment::isOutOfOrderCommit);
	}

	/**
	 * Ends the retries of a batch. It is an error, because they take any exception for a
	 * failed attempt.
	 */
	@SuppressWarnings("serial")
	private static final class RoleIsGone extends Error {

		RoleIsGone() {
			super(null, null, false, false);
		}

	}

	// A handler returns null for "no reply", but the interface does not declare that
	@SuppressWarnings("NullAway")
	private record OfListener(@Nullable KafkaListenerErrorHandler own, KafkaErrorHandling errors,
			Predicate<Acknowledgment> isOutOfOrder) implements KafkaListenerErrorHandler {

		/**
		 * A result that Spring neither sends nor acknowledges. From Spring for Apache
		 * Kafka 4.2.1 on, {@code null} acknowledges the record of an asynchronous
		 * listener, unless it comes from a {@link ManualAckListenerErrorHandler}.
		 */
		private static final InvocationResult UNACKNOWLEDGED = new InvocationResult(null, null, false);

		@Override
		public Object handleError(Message<?> message, ListenerExecutionFailedException exception) {
			return handleError(message, exception, null, null);
		}

		@Override
		public @Nullable Object handleError(Message<?> message, ListenerExecutionFailedException exception,
				@Nullable Consumer<?, ?> consumer, @Nullable Acknowledgment acknowledgment) {
			ContainerControl control = this.errors.control.get();
			boolean roleIsGone = control.handsBack();
			if (acknowledgment != null && this.isOutOfOrder.test(acknowledgment)) {
				this.errors.asynchronous = true;
				if (roleIsGone || !control.container().isRunning()) {
					// Do not throw, because the record would then be acknowledged, and a
					// container that is stopping does not retry it
					return UNACKNOWLEDGED;
				}
			}
			if (roleIsGone || this.own == null) {
				throw exception;
			}
			Object reply = this.own.handleError(message, exception, consumer, acknowledgment);
			return (reply == null && this.own instanceof ManualAckListenerErrorHandler) ? UNACKNOWLEDGED : reply;
		}

	}

}
