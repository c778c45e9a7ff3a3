package io.quorumlock.quorum.engine;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.LockName;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.event.LockEvent;
import io.quorumlock.event.LockListener;
import io.quorumlock.event.NodeEvent;
import io.quorumlock.log.Loggers;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.time.LogThrottle;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Logs the events of locks and nodes. A lock that is held elsewhere is normal, and is
 * logged at debug level. A lost lease and an unavailable store are warnings. The
 * {@link QuarantineLog} deals with quarantines.
 */
final class LockLog implements LockListener {

	private static final Logger logger = Loggers.get(LockLog.class);

	/**
	 * The least time between two warnings about an unavailable store. In an overload,
	 * calls fail and succeed in turn, thousands of times a second.
	 */
	private static final long WARNING_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

	/**
	 * How many lost locks, and how many abandoned ones, are warnings before only one a
	 * minute is. An outage ends all leases at once, and there may be thousands.
	 */
	private static final int BURST = 100;

	private final String instanceId;

	private final LogThrottle losses;

	private final LogThrottle leaks;

	private final Ticker ticker;

	private volatile long mayWarnAt;

	/** Whether the store was reported as unavailable, and has granted nothing since. */
	private final AtomicBoolean quorumLost = new AtomicBoolean();

	private final QuarantineLog quarantines;

	/** Creates a log that gets no events of nodes. */
	LockLog(String instanceId, Ticker ticker) {
		this(instanceId, ticker, new QuarantineLog(List.of(), 0, ticker, (node) -> ""));
	}

	LockLog(String instanceId, Ticker ticker, QuarantineLog quarantines) {
		this.quarantines = quarantines;
		this.ticker = ticker;
		this.mayWarnAt = ticker.nanos();
		this.instanceId = instanceId;
		this.losses = new LogThrottle(logger, ticker, BURST);
		this.leaks = new LogThrottle(logger, ticker, BURST);
	}

	@Override
	public void onEvent(LockEvent event) {
		if (event instanceof LeaseEvent.Lost loss) {
			lost(loss);
		}
		else if (event instanceof LeaseEvent.Refused refusal) {
			refused(refusal);
		}
		else if (event instanceof LeaseEvent.Acquired acquired && acquired.source() == LeaseEvent.Source.NODES) {
			if (this.quorumLost.compareAndSet(true, false)) {
				logger.atInfo()
					.addKeyValue("instance", this.instanceId)
					.log("The lock store is available again, and grants locks");
			}
		}
		else if (event instanceof NodeEvent.Restarted restarted) {
			this.quarantines.began(restarted);
		}
		else if (event instanceof NodeEvent.QuarantineEnded admitted) {
			this.quarantines.ended(admitted.node());
		}
	}

	private void lost(LeaseEvent.Lost loss) {
		about(this.losses.atWarn(), loss.lock()).addKeyValue("token", loss.token().value())
			.addKeyValue("instance", this.instanceId)
			.addKeyValue("cause", value(loss.cause()))
			.log("Lost lock '{}' with token {}, held for {} ms: it {}. Another caller may get the lock while this "
					+ "holder is still working. See 'Troubleshooting' in the reference documentation", loss.lock(),
					loss.token(), loss.held().toMillis(), loss.cause().phrase(loss.detail()));
	}

	/** Logs the error that has stopped the engine. */
	void brokeDown(@Nullable Throwable error) {
		logger.atError()
			.addKeyValue("instance", this.instanceId)
			.setCause(error)
			.log("The lock engine has stopped, because an error has interrupted its work. This instance refuses "
					+ "all calls for locks, and loses its locks and roles when their leases end. Restart the instance. "
					+ "If the error is not an OutOfMemoryError, please report it as a bug");
	}

	/** Logs a lock that is still held when the lock manager is closed. */
	void heldAtShutdown(CallerLease callerLease) {
		about(logger.atWarn(), callerLease.lock()).addKeyValue("token", callerLease.token())
			.addKeyValue("instance", this.instanceId)
			.log("Thread {} still held lock '{}' with token {} when the lock manager was closed: the lock is no "
					+ "longer renewed, and stays taken for {} s unless it is released. Let work under a lock end "
					+ "before the application closes. In Spring Boot, set both 'await-termination' to true and "
					+ "'await-termination-period' to more than the work takes, under 'spring.task.execution.shutdown' "
					+ "for @Async methods and under 'spring.task.scheduling.shutdown' for jobs", callerLease.holder(),
					callerLease.lock(), callerLease.token(), callerLease.lease().leaseTime().toSeconds());
	}

	/** Logs a lock whose thread has ended without releasing it. */
	void abandoned(CallerLease callerLease, Thread thread) {
		about(this.leaks.atWarn(), callerLease.lock()).addKeyValue("token", callerLease.token())
			.addKeyValue("instance", this.instanceId)
			.log("Thread {} has ended without releasing lock '{}' with token {}, acquired {} s ago: the lock stays "
					+ "taken until its lease is closed. Close leases in a finally block or with try-with-resources. "
					+ "This warning is harmless if another thread closes the lease later", thread.getName(),
					callerLease.lock(), callerLease.token(), callerLease.status().held().toSeconds());
	}

	private void refused(LeaseEvent.Refused refusal) {
		if (refusal.reason() == LeaseEvent.Reason.UNAVAILABLE && this.ticker.nanos() - this.mayWarnAt >= 0
				&& !this.quarantines.explainsRefusal() && this.quorumLost.compareAndSet(false, true)) {
			this.mayWarnAt = this.ticker.nanos() + WARNING_PAUSE_NANOS;
			logger.atWarn()
				.addKeyValue("instance", this.instanceId)
				.log("The lock store is unavailable, because it is down, too slow, overloaded or quarantined, or "
						+ "because it refuses this instance. Until it is back, calls for locks fail with a "
						+ "QuorumUnavailableException that gives the details. "
						+ "Unless another warning names the cause, check the store and the connection to it");
		}
		about(logger.atDebug(), refusal.lock()).addKeyValue("instance", this.instanceId)
			.addKeyValue("outcome", value(refusal.reason()))
			.log("Could not acquire lock '{}' within {} ms: {}", refusal.lock(), refusal.waited().toMillis(),
					value(refusal.reason()));
	}

	private static LoggingEventBuilder about(LoggingEventBuilder line, LockName lock) {
		LoggingEventBuilder named = line.addKeyValue("lock", lock.name());
		return lock.keys().isEmpty() ? named : named.addKeyValue("key", String.join(", ", lock.keys()));
	}

	private static String value(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT);
	}

}
