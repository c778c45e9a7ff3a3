package io.quorumlock.quorum.session;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Triggers renewals on the engine's thread. An exception in a renewal does not end it:
 * the next one is scheduled before the renewal runs.
 */
public final class Watchdog {

	private static final Logger logger = LoggerFactory.getLogger(Watchdog.class);

	/** More than the usual delay on a busy machine. */
	private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final Timers timers;

	private final Ticker ticker;

	private final Consumer<Duration> late;

	private final Map<Watched, Timers.Timer> entries = new HashMap<>();

	private volatile long lateNanos;

	private volatile long lateAt;

	public Watchdog(Timers timers, Ticker ticker, Consumer<Duration> late) {
		this.timers = timers;
		this.ticker = ticker;
		this.late = late;
	}

	public int size() {
		return this.entries.size();
	}

	void wakeAfter(long delayNanos, Watched watched) {
		long due = this.ticker.nanos() + delayNanos;
		Timers.Timer before = this.entries.put(watched, this.timers.schedule(delayNanos, () -> wake(watched, due)));
		if (before != null) {
			before.cancel();
		}
	}

	void forget(Watched watched) {
		Timers.Timer timer = this.entries.remove(watched);
		if (timer != null) {
			timer.cancel();
		}
	}

	private void wake(Watched watched, long due) {
		long late = this.ticker.nanos() - due;
		if (late >= LATE_NANOS) {
			noteLate(late);
			this.late.accept(Duration.ofNanos(late));
		}
		wakeAfter(watched.intervalNanos(), watched);
		try {
			watched.wake();
		}
		catch (RuntimeException ex) {
			logger.error("A renewal failed unexpectedly; it is tried again at the next interval", ex);
		}
	}

	/** Of the renewals that were due during one pause, the first one is the latest. */
	private void noteLate(long late) {
		if (late >= lateWithin(late)) {
			this.lateAt = this.ticker.nanos();
			this.lateNanos = late;
		}
	}

	/**
	 * How late it woke up, for example after a pause of the process. May be called by any
	 * thread.
	 * @param nanos how long ago that may be at most
	 * @return nanoseconds, zero if it was on time
	 */
	public long lateWithin(long nanos) {
		return (this.ticker.nanos() - this.lateAt <= nanos) ? this.lateNanos : 0;
	}

	/** A session that is renewed until it is removed. */
	interface Watched {

		/** How long until the next wake-up, unless another delay is asked for. */
		long intervalNanos();

		void wake();

	}

}
