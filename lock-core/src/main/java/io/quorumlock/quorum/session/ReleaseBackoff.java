package io.quorumlock.quorum.session;

import java.util.concurrent.TimeUnit;

/**
 * The pauses before the releases that a node has refused are repeated. The first pause is
 * short, because the node is running and others may wait for the lock. The pauses double
 * while the refusals go on, because each repetition sends all owed releases.
 */
final class ReleaseBackoff {

	private static final long FIRST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	/** The last pause, or 0 before the first one. */
	private long pauseNanos;

	private long repeatedAt;

	/**
	 * Returns the pause after a refusal.
	 * @param longestNanos the longest pause, and also the time after a repetition within
	 * which a refusal counts as a further one
	 */
	long next(long nowNanos, long longestNanos) {
		boolean goesOn = this.pauseNanos > 0 && nowNanos - this.repeatedAt < longestNanos;
		this.pauseNanos = Math.min(goesOn ? 2 * this.pauseNanos : FIRST_NANOS, longestNanos);
		this.repeatedAt = nowNanos + this.pauseNanos;
		return this.pauseNanos;
	}

}
