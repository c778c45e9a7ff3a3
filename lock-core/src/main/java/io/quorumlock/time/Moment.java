package io.quorumlock.time;

/**
 * An instant on both clocks of this process. {@link Ticker} explains why there are two.
 *
 * @param nanos the instant on the monotonic clock
 * @param wallMicros the instant on the wall clock, in microseconds since the epoch
 */
public record Moment(long nanos, long wallMicros) {

	public static Moment now(Ticker ticker) {
		return new Moment(ticker.nanos(), ticker.wallMicros());
	}

	public Moment plus(long delayNanos) {
		return new Moment(this.nanos + delayNanos, this.wallMicros + delayNanos / 1000);
	}

	/** Returns the earlier of two moments on each clock. */
	public Moment orEarlier(Moment other) {
		return new Moment((other.nanos - this.nanos < 0) ? other.nanos : this.nanos,
				Math.min(this.wallMicros, other.wallMicros));
	}

	/**
	 * Returns whether this moment is still in the future on both clocks. The clock that
	 * has advanced further decides. A deadline therefore passes even if the monotonic
	 * clock stood still while the machine slept, or if the wall clock was set back.
	 */
	public boolean isAhead(Ticker ticker) {
		return remainingNanos(ticker) > 0;
	}

	/** Does what {@link #isAhead} does, for clocks that have already been read. */
	public boolean isAfter(Moment now) {
		return this.nanos - now.nanos > 0 && this.wallMicros > now.wallMicros;
	}

	/**
	 * Returns the time until the first of the two clocks reaches this moment. The result
	 * is zero or negative if a clock has reached it.
	 */
	public long remainingNanos(Ticker ticker) {
		return Math.min(this.nanos - ticker.nanos(), (this.wallMicros - ticker.wallMicros()) * 1000);
	}

}
