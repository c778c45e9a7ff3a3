package io.quorumlock.time;

import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Limits a warning or an error that every call or event could cause. After a burst of
 * lines, one line a minute keeps its level, and the others are logged at debug level.
 * Each quiet minute makes room for one more line of the next burst.
 * <p>
 * Use {@link io.quorumlock.log.WarnOnce} if a repetition would tell nothing new. This
 * class is thread-safe.
 */
public final class LogThrottle {

	private static final int DEFAULT_BURST = 10;

	private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

	private final Logger logger;

	private final Ticker ticker;

	private final int burst;

	/** When there is room for a whole burst again. */
	private long restedAt;

	private long leftOut;

	/** Creates a throttle that allows a burst of ten lines. */
	public LogThrottle(Logger logger) {
		this(logger, Ticker.system(), DEFAULT_BURST);
	}

	/** Creates a throttle that allows a burst of the given number of lines. */
	public LogThrottle(Logger logger, Ticker ticker, int burst) {
		this.logger = logger;
		this.ticker = ticker;
		this.burst = burst;
		this.restedAt = ticker.nanos();
	}

	/** Begins a warning, or a line at debug level if there have been too many. */
	public LoggingEventBuilder atWarn() {
		return at(Level.WARN);
	}

	/** Begins an error, or a line at debug level if there have been too many. */
	public LoggingEventBuilder atError() {
		return at(Level.ERROR);
	}

	private LoggingEventBuilder at(Level level) {
		long skipped = admit();
		if (skipped > 0) {
			this.logger.atLevel(level)
				.log("{} lines like the next one were left out. To see all of them, set the level of the logger '{}' "
						+ "to debug", skipped, this.logger.getName());
		}
		return this.logger.atLevel((skipped >= 0) ? level : Level.DEBUG);
	}

	/**
	 * Returns how many lines were left out before this one, or -1 to leave it out too.
	 */
	private synchronized long admit() {
		long now = this.ticker.nanos();
		long backlog = Math.max(0, this.restedAt - now);
		if (backlog > (this.burst - 1) * INTERVAL_NANOS) {
			this.leftOut++;
			return -1;
		}
		this.restedAt = now + backlog + INTERVAL_NANOS;
		long skipped = this.leftOut;
		this.leftOut = 0;
		return skipped;
	}

}
