package io.quorumlock.spring.lock.advice;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.lock.BlockReason;
import io.quorumlock.spring.lock.LockWouldHaveBlocked;
import io.quorumlock.time.LogThrottle;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Reports the calls that a lock would have blocked in observe mode. It publishes an event
 * for every such call, but logs at most one line per minute for each lock name.
 * Thread-safe.
 */
public final class WouldHaveBlockedReporter {

	private static final Logger logger = Loggers.get(WouldHaveBlockedReporter.class);

	private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

	private final LogThrottle failures = new LogThrottle(logger);

	private final Consumer<LockWouldHaveBlocked> publisher;

	private final Ticker ticker;

	private final Map<String, Quiet> quiet = new ConcurrentHashMap<>();

	/** Creates the reporter, and logs a warning that locks are not enforced. */
	public WouldHaveBlockedReporter(Consumer<LockWouldHaveBlocked> publisher, Ticker ticker) {
		this.publisher = publisher;
		this.ticker = ticker;
		logger.warn("lock.mode is 'observe': @DistributedLock methods run even if they do not get their lock, so "
				+ "calls can overlap. So do the blocks of LockTemplate, whereas LockManager still enforces its locks. "
				+ "Set lock.mode=enforce to enforce the locks");
	}

	/** Reports a call that runs without its lock. */
	void refused(LockName lock, RuntimeException refusal) {
		report(new LockWouldHaveBlocked(lock, reason(refusal), holder(refusal), refusal.getMessage()));
	}

	/** Reports a call whose lease was lost while it ran. */
	void lost(LockName lock, @Nullable String message) {
		report(new LockWouldHaveBlocked(lock, BlockReason.LOST, null, message));
	}

	private void report(LockWouldHaveBlocked block) {
		long unseen = this.quiet.computeIfAbsent(block.lock().name(), (name) -> new Quiet()).end(this.ticker.nanos());
		if (unseen >= 0) {
			log(block, unseen);
		}
		try {
			this.publisher.accept(block);
		}
		catch (RuntimeException ex) {
			this.failures.atWarn()
				.addKeyValue("lock", block.lock().name())
				.setCause(ex)
				.log("A listener threw an exception for {}. Handle the exception in the listener", block);
		}
	}

	private static void log(LockWouldHaveBlocked block, long unseen) {
		LoggingEventBuilder line = logger.atInfo()
			.addKeyValue("lock", block.lock().name())
			.addKeyValue("outcome", block.reason().name().toLowerCase(Locale.ROOT));
		if (!block.lock().keys().isEmpty()) {
			line = line.addKeyValue("key", String.join(", ", block.lock().keys()));
		}
		line.log("Lock '{}' would have blocked a call ({}), but the method ran: {}. {} similar lines for this name "
				+ "were left out", block.lock(), block.reason(), block.message(), unseen);
	}

	private static BlockReason reason(RuntimeException refusal) {
		if (refusal instanceof LockNotAcquiredException) {
			return BlockReason.CONTENDED;
		}
		return (refusal instanceof QuorumUnavailableException) ? BlockReason.UNAVAILABLE : BlockReason.REFUSED;
	}

	private static @Nullable String holder(RuntimeException refusal) {
		return (refusal instanceof LockNotAcquiredException contended) ? contended.getHolder().orElse(null) : null;
	}

	/**
	 * Limits the log lines for one lock name, and counts the lines that were left out.
	 */
	private static final class Quiet {

		private @Nullable Long since;

		private long unseen;

		/**
		 * Ends the quiet period if it has lasted long enough, and starts the next one.
		 * @return the number of calls that were not logged since the last line, or -1 if
		 * this call must not be logged either
		 */
		synchronized long end(long now) {
			if (this.since != null && now - this.since < QUIET_NANOS) {
				this.unseen++;
				return -1;
			}
			long result = this.unseen;
			this.since = now;
			this.unseen = 0;
			return result;
		}

	}

}
