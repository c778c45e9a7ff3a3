package io.quorumlock.spring.listener;

import java.util.List;
import java.util.Objects;

import com.rabbitmq.client.Channel;
import io.quorumlock.Lease;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.amqp.ImmediateRequeueAmqpException;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessageListener;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;

/**
 * Requeues a message if the role is gone before or after the listener runs. It is the
 * outermost advice of a RabbitMQ container, because the application's retries and error
 * handlers would otherwise reject the message for good, or swallow the exception.
 */
record RabbitRequeue(AbstractMessageListenerContainer container, ContainerControl control,
		RabbitDrain drain) implements MethodInterceptor {

	@Override
	public @Nullable Object invoke(MethodInvocation delivery) throws Throwable {
		@Nullable Object[] arguments = delivery.getArguments();
		RabbitChannel channel = this.drain.channel((Channel) Objects.requireNonNull(arguments[0]));
		List<MessageProperties> messages = propertiesOf(Objects.requireNonNull(arguments[1]));
		messages.forEach((message) -> channel.addConsumer(message.getConsumerTag()));
		if (this.container.getAcknowledgeMode().isManual()) {
			arguments[0] = channel.guarded();
		}
		try (Lease workLease = this.drain.admits(channel) ? this.control.enter() : null) {
			if (workLease != null) {
				RabbitCall call = new RabbitCall(workLease, this.control.ticker().nanos());
				RabbitRetry.setCall(delivery, call);
				try {
					if (isAsynchronous()) {
						messages.forEach((message) -> channel.expectSettlement(message.getDeliveryTag()));
					}
					Object result = this.drain.deliver(delivery, call);
					if (call.counts()) {
						return result;
					}
				}
				catch (Exception ex) {
					messages.forEach((message) -> channel.settled(message.getDeliveryTag()));
					if (call.counts()) {
						throw ex;
					}
				}
			}
		}
		channel.handsBack();
		// The exception has no cause, because a cause could overrule the requeue
		throw new ImmediateRequeueAmqpException("The message returns to its queue, because this instance does not "
				+ "lead role '" + this.control.container().role()
				+ "'. The next leader receives it again, so the listener must be idempotent");
	}

	private boolean isAsynchronous() {
		MessageListener listener = this.container.getMessageListener();
		return listener != null && listener.isAsyncReplies() && this.container.getAcknowledgeMode().isManual();
	}

	private static List<MessageProperties> propertiesOf(Object data) {
		return (data instanceof List<?> batch)
				? batch.stream().map((message) -> ((Message) message).getMessageProperties()).toList()
				: List.of(((Message) data).getMessageProperties());
	}

}
