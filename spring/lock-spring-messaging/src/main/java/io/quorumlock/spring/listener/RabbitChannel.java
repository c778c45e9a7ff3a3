package io.quorumlock.spring.listener;

import java.io.IOException;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import io.quorumlock.log.Loggers;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.amqp.rabbit.connection.ChannelProxy;
import org.springframework.amqp.rabbit.connection.RabbitUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * A channel on which a RabbitMQ container has received messages. It can stop the broker
 * from sending more, and it guards what a listener with manual acknowledgement does with
 * them. Thread-safe.
 */
final class RabbitChannel {

	private static final Set<String> SETTLEMENTS = Set.of("basicAck", "basicNack", "basicReject");

	private static final Logger logger = Loggers.get(RabbitChannel.class);

	private final Channel channel;

	private final ContainerControl control;

	/** The tags of the consumers, each with whether it still fetches. */
	private final Map<String, Boolean> consumers = new ConcurrentHashMap<>();

	/** The delivery tags of the asynchronous calls that have not ended. */
	private final NavigableSet<Long> unsettled = new ConcurrentSkipListSet<>();

	private final Supplier<Object> guarded;

	RabbitChannel(Channel channel, ContainerControl control) {
		this.channel = channel;
		this.control = control;
		this.guarded = SingletonSupplier
			.of(() -> ListenerProxies.around(Channel.class, channel, this::guard, ChannelProxy.class));
	}

	void addConsumer(@Nullable String tag) {
		if (tag != null) {
			this.consumers.putIfAbsent(tag, true);
		}
	}

	void expectSettlement(long deliveryTag) {
		this.unsettled.add(deliveryTag);
	}

	void settled(long deliveryTag) {
		this.unsettled.remove(deliveryTag);
	}

	boolean awaitsSettlement() {
		return !this.unsettled.isEmpty() && isOpen();
	}

	boolean isOpen() {
		return this.channel.isOpen();
	}

	/**
	 * Cancels the consumers at the broker only, so the container must be stopped
	 * afterwards. {@code basicCancel} would also tell the container, which would close
	 * the channel before the last acknowledgement. The broker accepts the container's own
	 * cancellation later.
	 */
	synchronized void stopFetching() {
		for (String tag : this.consumers.keySet()) {
			if (this.consumers.replace(tag, true, false) && isOpen()) {
				try {
					this.channel.asyncRpc(new AMQP.Basic.Cancel.Builder().consumerTag(tag).nowait().build());
				}
				catch (IOException | RuntimeException ex) {
					logger.debug("Could not cancel the consumer {}, whose channel has failed", tag, ex);
				}
			}
		}
	}

	/**
	 * Calls {@link ContainerControl#handsBack()}, and makes sure that a message that is
	 * handed back does not return to this channel, which would count as another delivery.
	 */
	boolean handsBack() {
		if (!this.control.handsBack()) {
			return false;
		}
		stopFetching();
		return true;
	}

	/** Closes the channel, which returns all of its messages to their queues. */
	void close() {
		RabbitUtils
			.closeChannel((this.channel instanceof ChannelProxy proxy) ? proxy.getTargetChannel() : this.channel);
	}

	/**
	 * Returns the channel for the listener. Once the role is gone, it requeues each
	 * message that is rejected.
	 */
	Object guarded() {
		return this.guarded.get();
	}

	private @Nullable Object guard(MethodInvocation call) throws Throwable {
		String name = call.getMethod().getName();
		@Nullable Object[] arguments = call.getArguments();
		if (!SETTLEMENTS.contains(name) || !(arguments[0] instanceof Long tag)) {
			return call.proceed();
		}
		if (!name.equals("basicAck") && handsBack()) {
			// The last parameter of both other methods is "requeue"
			arguments[arguments.length - 1] = true;
		}
		try {
			return call.proceed();
		}
		finally {
			boolean multiple = !name.equals("basicReject") && Boolean.TRUE.equals(arguments[1]);
			this.unsettled.subSet(multiple ? Long.MIN_VALUE : tag, true, tag, true).clear();
		}
	}

}
