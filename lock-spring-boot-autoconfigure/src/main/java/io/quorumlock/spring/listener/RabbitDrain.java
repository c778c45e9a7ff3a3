package io.quorumlock.spring.listener;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import com.rabbitmq.client.Channel;
import io.quorumlock.spring.boot.ForeignField;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;

/**
 * Lets a RabbitMQ container finish its prefetched messages in a planned hand-over, and
 * then stops it. A quorum queue counts each message that is returned as delivered, and
 * drops it at its delivery limit.
 * <p>
 * The container's own stop is not enough. It returns an incomplete batch, does not wait
 * for asynchronous calls, and interrupts the listener after five seconds. So the
 * container keeps running while its channels fetch no more, until it has been idle for a
 * moment.
 * <p>
 * The listener's threads report their messages, and the control thread calls
 * {@link #drains} and {@link #stop}.
 */
final class RabbitDrain {

	/** For how long a container must have had no message to count as idle. */
	private static final Duration QUIET_TIME = Duration.ofMillis(200);

	private static final Duration POLL = Duration.ofMillis(2);

	private static final Logger logger = LoggerFactory.getLogger(RabbitDrain.class);

	private final AbstractMessageListenerContainer container;

	private final ContainerControl control;

	private final Map<Channel, RabbitChannel> channels = new ConcurrentHashMap<>();

	private final AtomicInteger calls = new AtomicInteger();

	/**
	 * How long the container waits for a message before it handles an incomplete batch.
	 */
	private final Duration batchTime;

	private volatile long lastActiveAt;

	/** The latest hand-over that has had no time for a message. */
	private volatile @Nullable HandOver outOfTime;

	/** Whether the container was idle when the drain ended. Control thread only. */
	private boolean drained;

	RabbitDrain(AbstractMessageListenerContainer container, ContainerControl control) {
		this.container = container;
		this.control = control;
		this.batchTime = batchTime(container);
		this.lastActiveAt = now() - QUIET_TIME.plus(this.batchTime).toNanos();
		if (!this.batchTime.isZero()) {
			container.addAfterReceivePostProcessors((message) -> {
				this.lastActiveAt = now();
				return message;
			});
		}
	}

	private static Duration batchTime(AbstractMessageListenerContainer container) {
		return (ForeignField.RABBIT_BATCH_SIZE.read(container) instanceof Integer size && size > 1
				&& ForeignField.RABBIT_RECEIVE_TIMEOUT.read(container) instanceof Long millis)
						? Duration.ofMillis(millis) : Duration.ZERO;
	}

	RabbitChannel channel(Channel channel) {
		RabbitChannel known = this.channels.get(channel);
		if (known != null) {
			return known;
		}
		this.channels.values().removeIf((each) -> !each.isOpen());
		return this.channels.computeIfAbsent(channel, (key) -> new RabbitChannel(key, this.control));
	}

	/**
	 * Returns whether there is time for another message. If there is none, this method
	 * first waits until the container stops, so that the other messages are not refused
	 * one by one.
	 */
	boolean admits(RabbitChannel channel) {
		HandOver handOver = this.control.handOver();
		if (handOver == null) {
			return true;
		}
		channel.stopFetching();
		if (handOver.hasTimeForMessage()) {
			return true;
		}
		this.outOfTime = handOver;
		while (this.container.isActive() && this.control.handOver() == handOver && !handOver.hasTimedOut()) {
			LockSupport.parkNanos(POLL.toNanos());
		}
		return false;
	}

	/** Calls the listener. The container is not idle in the meantime. */
	@Nullable Object deliver(MethodInvocation delivery) throws Throwable {
		long begunAt = now();
		this.calls.incrementAndGet();
		try {
			return delivery.proceed();
		}
		finally {
			long endedAt = now();
			this.lastActiveAt = endedAt;
			this.calls.decrementAndGet();
			HandOver handOver = this.control.handOver();
			if (handOver != null) {
				handOver.recordMessage(endedAt - begunAt);
			}
		}
	}

	/** See {@link Container#drains}. */
	boolean drains(HandOver handOver) {
		if (isSet(ForeignField.RABBIT_FORCE_STOP)) {
			return false;
		}
		this.channels.values().forEach(RabbitChannel::stopFetching);
		boolean hasTime = handOver.hasTimeForMessage();
		boolean refused = this.outOfTime == handOver;
		boolean unsettled = this.channels.values().stream().anyMatch(RabbitChannel::awaitsSettlement);
		Duration quietTime = hasTime ? QUIET_TIME.plus(this.batchTime) : QUIET_TIME;
		boolean busy = this.calls.get() > 0 || (!refused && now() - this.lastActiveAt < quietTime.toNanos());
		if ((busy && !handOver.hasTimedOut()) || (unsettled && hasTime)) {
			return true;
		}
		this.drained = !busy && !unsettled && !refused;
		if (!this.drained) {
			Container described = this.control.container();
			logger.atWarn()
				.addKeyValue("role", described.role())
				.log("The drain timeout is too short for the messages that {} has fetched. The rest returns to the "
						+ "queue, and counts toward the delivery limit of a quorum queue. Lower its prefetch, or raise "
						+ "lock.leader.drain-timeout", described.name());
		}
		return false;
	}

	/**
	 * Stops the container without interrupting its listener, which is up to
	 * {@code onLeaseLost}.
	 */
	void stop(Runnable callback) {
		boolean idle = this.drained;
		this.drained = false;
		if (!(this.container instanceof SimpleMessageListenerContainer simple)) {
			// After a stop with a callback, the direct container of Spring AMQP 3.2
			// cannot start again. It also never calls back if it has not reached its
			// broker
			this.container.stop();
			callback.run();
			return;
		}
		// With this setting, the container would interrupt a listener that outlasts its
		// shutdown timeout, and close the channel. Only the second step is wanted
		boolean closes = isSet(ForeignField.RABBIT_FORCE_CLOSE);
		simple.setForceCloseChannel(false);
		Runnable stopped = () -> {
			try {
				simple.setForceCloseChannel(closes);
				if (closes && simple.getActiveConsumerCount() > 0) {
					this.channels.values().forEach(RabbitChannel::close);
				}
			}
			finally {
				callback.run();
			}
		};
		if (idle) {
			// Unlike the stop with a callback, this one handles a message that was still
			// on its way
			simple.stop();
			stopped.run();
		}
		else {
			simple.stop(stopped);
		}
	}

	private boolean isSet(ForeignField setting) {
		return Boolean.TRUE.equals(setting.read(this.container));
	}

	private long now() {
		return this.control.ticker().nanos();
	}

}
