package io.quorumlock.spring.listener;

import java.time.Duration;

import io.quorumlock.log.Loggers;
import io.quorumlock.time.Ticker;
import org.slf4j.Logger;

/**
 * One stop of a container, from the request until no message can arrive any more. The
 * container's callback alone does not prove that. It also runs at once if somebody else
 * is stopping the container, and after a timeout while messages are still being handled.
 * Only the container's control thread uses this class, apart from the callback.
 */
final class ContainerStop {

	/**
	 * How long to wait for the callback of a container whose work lease is no longer
	 * valid.
	 */
	static final Duration LIMIT = Duration.ofSeconds(30);

	/**
	 * The interval at which the stop is requested again if the container keeps running
	 * after its callback.
	 */
	static final Duration REPEAT_DELAY = Duration.ofSeconds(1);

	private static final Logger logger = Loggers.get(ContainerStop.class);

	private final ManagedContainer container;

	private final ContainerWorkLease workLease;

	private final Ticker ticker;

	private final Runnable wakeUp;

	private volatile boolean reported;

	private long requestedAt;

	private long messages = -1;

	private long quietSince;

	ContainerStop(ManagedContainer container, ContainerWorkLease workLease, Ticker ticker, Runnable wakeUp) {
		this.container = container;
		this.workLease = workLease;
		this.ticker = ticker;
		this.wakeUp = wakeUp;
	}

	void request() {
		this.reported = false;
		this.requestedAt = this.ticker.nanos();
		Runnable report = () -> {
			this.reported = true;
			this.wakeUp.run();
		};
		try {
			this.container.stop(report);
		}
		catch (RuntimeException | LinkageError ex) {
			logger.atWarn()
				.addKeyValue("role", this.container.role())
				.setCause(ex)
				.log("Could not stop {}. The library tries again for as long as the container keeps running. If that "
						+ "lasts, look at the cause, and restart this instance", this.container.name());
			this.reported = true;
		}
	}

	/** Returns whether the stop is over, and asks the container again if necessary. */
	boolean isOver() {
		long elapsed = this.ticker.nanos() - this.requestedAt;
		if (!this.reported) {
			return !this.workLease.isHeld() && elapsed >= LIMIT.toNanos();
		}
		if (this.container.isRunning()) {
			if (elapsed >= REPEAT_DELAY.toNanos()) {
				request();
			}
			return false;
		}
		return this.container.quietTime().isZero() || !this.workLease.isHeld() || isQuiet();
	}

	private boolean isQuiet() {
		long now = this.ticker.nanos();
		long count = this.workLease.messages();
		if (count != this.messages || this.workLease.hasMessage()) {
			this.messages = count;
			this.quietSince = now;
		}
		return now - this.quietSince >= this.container.quietTime().toNanos();
	}

}
