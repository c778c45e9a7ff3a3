package io.quorumlock.spring.listener;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

import com.rabbitmq.client.Channel;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.boot.ForeignField;
import io.quorumlock.time.Waits;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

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

	private static final Logger logger = Loggers.get(RabbitDrain.class);

	private final AbstractMessageListenerContainer container;

	private final ContainerControl control;

	private final Map<Channel, RabbitChannel> channels = new ConcurrentHashMap<>();

	private final Set<RabbitCall> calls = ConcurrentHashMap.newKeySet();

	/** Whether the application has chosen to return the prefetched messages instead. */
	private final boolean forceStop;

	/**
	 * How long the container waits for a message before it handles an incomplete batch.
	 */
	private final Duration batchTime;

	private volatile long lastActiveAt;

	/** The latest hand-over that has had no time for a message. */
	private volatile @Nullable HandOverDeadline outOfTime;

	/** Whether the container was idle when the drain ended. Control thread only. */
	private boolean drained;

	RabbitDrain(AbstractMessageListenerContainer container, ContainerControl control) {
		this.container = container;
		this.control = control;
		this.forceStop = isSet(ForeignField.RABBIT_FORCE_STOP);
		if (container instanceof SimpleMessageListenerContainer) {
			// A stop by the application must not work through the prefetch. An idle
			// direct container would notice a forced stop only at its timeout
			container.setForceStop(true);
		}
		// The application may still change these two. If they are missing, that is
		// reported at startup
		isSet(ForeignField.RABBIT_FORCE_CLOSE);
		shutdownTimeout();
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
		Integer size = ForeignField.RABBIT_BATCH_SIZE.read(container, Integer.class);
		Long millis = (size != null && size > 1) ? ForeignField.RABBIT_RECEIVE_TIMEOUT.read(container, Long.class)
				: null;
		return (millis != null) ? Duration.ofMillis(millis) : Duration.ZERO;
	}

	boolean isEnabled() {
		return !this.forceStop;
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
	 * Returns whether the instance leads and has time for another message. If it has no
	 * time, this method first waits until the container stops, so that the other messages
	 * are not refused one by one.
	 */
	boolean admits(RabbitChannel channel) {
		HandOverDeadline handOver = this.control.handOver();
		if (handOver == null) {
			return !this.control.refusesMessage();
		}
		channel.stopFetching();
		if (handOver.hasTimeForMessage()) {
			return !this.control.refusesMessage();
		}
		this.outOfTime = handOver;
		while (this.container.isActive() && this.control.handOver() == handOver && !handOver.hasTimedOut()) {
			Waits.uninterruptibly(() -> LockSupport.parkNanos(POLL.toNanos()));
		}
		return false;
	}

	/** Calls the listener. The container is not idle in the meantime. */
	@Nullable Object deliver(MethodInvocation delivery, RabbitCall call) throws Throwable {
		this.calls.add(call);
		try {
			return delivery.proceed();
		}
		finally {
			long endedAt = now();
			this.lastActiveAt = endedAt;
			call.end();
			this.calls.remove(call);
			HandOverDeadline handOver = this.control.handOver();
			if (handOver != null) {
				handOver.recordMessage(endedAt - call.begunAt());
			}
		}
	}

	/** See {@link ManagedContainer#drains}. */
	boolean drains(HandOverDeadline handOver) {
		this.channels.values().forEach(RabbitChannel::stopFetching);
		List<RabbitCall> overdue = this.calls.stream()
			.filter((call) -> handOver.isOverdue(call.begunAt(), shutdownTimeout()))
			.toList();
		if (!overdue.isEmpty() && (mayInterrupt() || handOver.hasTimedOut())) {
			giveUp(overdue);
			return false;
		}
		boolean hasTime = handOver.hasTimeForMessage();
		boolean refused = this.outOfTime == handOver;
		boolean unsettled = this.channels.values().stream().anyMatch(RabbitChannel::awaitsSettlement);
		Duration quietTime = hasTime ? QUIET_TIME.plus(this.batchTime) : QUIET_TIME;
		boolean busy = !this.calls.isEmpty() || (!refused && now() - this.lastActiveAt < quietTime.toNanos());
		if ((busy && !handOver.hasTimedOut()) || (unsettled && hasTime)) {
			return true;
		}
		this.drained = !busy && !unsettled && !refused;
		if (!this.drained) {
			ManagedContainer described = this.control.container();
			logger.atWarn()
				.addKeyValue("role", described.role())
				.log("The drain timeout is too short for the messages that {} has fetched. The rest returns to the "
						+ "queue, and counts toward the delivery limit of a quorum queue. Lower its prefetch, or raise "
						+ "lock.leader.drain-timeout and spring.lifecycle.timeout-per-shutdown-phase",
						described.name());
		}
		return false;
	}

	private void giveUp(List<RabbitCall> overdue) {
		ManagedContainer described = this.control.container();
		logger.atWarn()
			.addKeyValue("role", described.role())
			.log("The listener has not returned in time for the stop of {}, so its messages return to the queue. "
					+ "Find out what blocks it. If it is only slow, raise the container's shutdownTimeout and "
					+ "lock.leader.drain-timeout", described.name());
		if (mayInterrupt()) {
			this.control.beginHandingBack();
			overdue.forEach(RabbitCall::abort);
		}
	}

	/**
	 * A listener with manual acknowledgement might give its message up after an
	 * interrupt.
	 */
	private boolean mayInterrupt() {
		return !this.container.getAcknowledgeMode().isManual();
	}

	private Duration shutdownTimeout() {
		Long millis = ForeignField.RABBIT_SHUTDOWN_TIMEOUT.read(this.container, Long.class);
		return Duration.ofMillis((millis != null) ? millis : AbstractMessageListenerContainer.DEFAULT_SHUTDOWN_TIMEOUT);
	}

	/**
	 * Stops the container. A listener that outlasts the shutdown timeout is interrupted
	 * only if the container acknowledges for it.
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
		// With this setting, the container would interrupt any listener that outlasts its
		// shutdown timeout, and close the channel. The callback does that instead
		boolean closes = isSet(ForeignField.RABBIT_FORCE_CLOSE);
		simple.setForceCloseChannel(false);
		long requestedAt = now();
		Runnable stopped = () -> {
			try {
				simple.setForceCloseChannel(closes);
				if (closes && simple.getActiveConsumerCount() > 0) {
					this.channels.values().forEach(RabbitChannel::close);
				}
				// The callback runs at once if somebody else is stopping the container
				if (mayInterrupt() && now() - requestedAt >= shutdownTimeout().toNanos()) {
					this.calls.forEach(RabbitCall::abort);
				}
			}
			finally {
				callback.run();
			}
		};
		simple.setForceStop(this.forceStop);
		try {
			if (idle) {
				// Unlike the stop with a callback, this one handles a message that was
				// still on its way
				simple.stop();
				stopped.run();
			}
			else {
				simple.stop(stopped);
			}
		}
		finally {
			simple.setForceStop(true);
		}
	}

	private boolean isSet(ForeignField setting) {
		return Boolean.TRUE.equals(setting.read(this.container, Boolean.class));
	}

	private long now() {
		return this.control.ticker().nanos();
	}

}
