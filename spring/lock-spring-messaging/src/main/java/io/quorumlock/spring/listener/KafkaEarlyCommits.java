package io.quorumlock.spring.listener;

import org.jspecify.annotations.Nullable;

import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.DelegatingMessageListener;
import org.springframework.kafka.listener.adapter.AsyncRepliesAware;
import org.springframework.kafka.listener.adapter.KafkaBackoffAwareMessageListenerAdapter;

/**
 * Deals with asynchronous listeners whose records are committed before their work has
 * ended, so that the loss of the role would lose them. In Spring for Apache Kafka 3.3,
 * retry topics and filters wrap the listener, which hides from the container that it is
 * asynchronous.
 */
final class KafkaEarlyCommits {

	private KafkaEarlyCommits() {
	}

	static boolean affect(AbstractMessageListenerContainer<?, ?> container) {
		Object outer = container.getContainerProperties().getMessageListener();
		Object inner = outer;
		while (inner instanceof DelegatingMessageListener<?> wrapper) {
			inner = wrapper.getDelegate();
		}
		return isAsynchronous(inner) && !isAsynchronous(outer) && !container.getContainerProperties().isAsyncAcks();
	}

	/**
	 * Configures the container of a retry topic as Spring does if {@code asyncAcks} is
	 * set. A listener with a filter is left alone, because the container would wait for
	 * ever for a record that nobody acknowledges.
	 */
	static void prevent(AbstractMessageListenerContainer<?, ?> container) {
		ContainerProperties properties = container.getContainerProperties();
		if (affect(container)
				&& properties.getMessageListener() instanceof KafkaBackoffAwareMessageListenerAdapter<?, ?> retried
				&& isAsynchronous(retried.getDelegate())
				&& container.getCommonErrorHandler() instanceof DefaultErrorHandler handler) {
			properties.setAckMode(ContainerProperties.AckMode.MANUAL);
			properties.setAsyncAcks(true);
			handler.setSeekAfterError(false);
		}
	}

	private static boolean isAsynchronous(@Nullable Object listener) {
		return listener instanceof AsyncRepliesAware aware && aware.isAsyncReplies();
	}

}
