package io.quorumlock.time;

/** An instant on both clocks of this process. */
public record Moment(long nanos, long wallMicros) {

	public static Moment now(Ticker ticker) {
		return new Moment(ticker.nanos(), ticker.wallMicros());
	}

	public Moment plus(long delayNanos) {
		return new Moment(this.nanos + delayNanos, this.wallMicros + delayNanos / 1000);
	}

	/**
	 * Whether this moment is still to come on both clocks. So whichever clock ran faster
	 * decides, as after a machine slept or its wall clock was set forward.
	 */
	public boolean isAhead(Ticker ticker) {
		return remainingNanos(ticker) > 0;
	}

	/** Until the first of the two clocks gets here; not positive if one has. */
	public long remainingNanos(Ticker ticker) {
		return Math.min(this.nanos - ticker.nanos(), (this.wallMicros - ticker.wallMicros()) * 1000);
	}

}
