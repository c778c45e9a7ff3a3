package io.quorumlock.quorum.session;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.quorumlock.log.Loggers;
import io.quorumlock.time.LogThrottle;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import org.slf4j.Logger;

/**
 * Wakes each {@link Watchdog} on the engine thread when its renewal is due, and notices
 * when that happens late. It schedules the next renewal before it runs the current
 * renewal, so an exception cannot stop the renewals.
 */
public final class RenewalTimer {

	private static final Logger logger = Loggers.get(RenewalTimer.class);

	/** A delay that counts as late, because it is unusual even on a busy machine. */
	private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final LogThrottle failures = new LogThrottle(logger);

	private final Timers timers;

	private final Ticker ticker;

	private final Consumer<Duration> late;

	private final Map<Watchdog, Alarm> entries = new ConcurrentHashMap<>();

	/** The latest recorded delay. */
	private volatile long lateNanos;

	/** When that delay was recorded, on the monotonic clock. */
	private volatile long lateAt;

	public RenewalTimer(Timers timers, Ticker ticker, Consumer<Duration> late) {
		this.timers = timers;
		this.ticker = ticker;
		this.late = late;
	}

	void wakeAfter(long delayNanos, Watchdog watchdog) {
		long due = this.ticker.nanos() + delayNanos;
		Alarm before = this.entries.put(watchdog,
				new Alarm(this.timers.schedule(delayNanos, () -> wake(watchdog, due)), due));
		if (before != null) {
			before.timer().cancel();
		}
	}

	/** Brings the next wake-up forward if it would come later than the delay. */
	void wakeWithin(long delayNanos, Watchdog watchdog) {
		Alarm alarm = this.entries.get(watchdog);
		if (alarm != null && alarm.due() - this.ticker.nanos() > delayNanos) {
			wakeAfter(delayNanos, watchdog);
		}
	}

	void forget(Watchdog watchdog) {
		Alarm alarm = this.entries.remove(watchdog);
		if (alarm != null) {
			alarm.timer().cancel();
		}
	}

	private void wake(Watchdog watchdog, long due) {
		long late = this.ticker.nanos() - due;
		if (late >= LATE_NANOS) {
			noteLate(late);
			this.late.accept(Duration.ofNanos(late));
		}
		wakeAfter(watchdog.intervalNanos(), watchdog);
		try {
			watchdog.wake();
		}
		catch (RuntimeException ex) {
			this.failures.atError()
				.setCause(ex)
				.log("The renewal of locks failed unexpectedly, and is tried again at the next interval. "
						+ "Please report this as a bug");
		}
	}

	/**
	 * Records a delay. If several renewals were due during one pause, keeps the longest
	 * delay, which is that of the first renewal.
	 */
	private void noteLate(long late) {
		if (late >= recordedWithin(late)) {
			this.lateAt = this.ticker.nanos();
			this.lateNanos = late;
		}
	}

	/**
	 * Returns how late the timer recently woke up, for example after a pause of the
	 * process. A wake-up that is overdue counts too, because other threads may run first
	 * after a pause. Any thread may call this method.
	 * @param nanos how far to look back
	 * @return the delay in nanoseconds, or zero if the timer was on time
	 */
	public long lateWithin(long nanos) {
		long now = this.ticker.nanos();
		// Read first, because a wake-up records its delay before it replaces its alarm
		long overdue = this.entries.values().stream().mapToLong((alarm) -> now - alarm.due()).max().orElse(0);
		return Math.max((overdue >= LATE_NANOS) ? overdue : 0, recordedWithin(nanos));
	}

	private long recordedWithin(long nanos) {
		return (this.ticker.nanos() - this.lateAt <= nanos) ? this.lateNanos : 0;
	}

	private record Alarm(Timers.Timer timer, long due) {
	}

}
