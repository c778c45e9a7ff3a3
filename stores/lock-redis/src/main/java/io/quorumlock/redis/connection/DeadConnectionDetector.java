package io.quorumlock.redis.connection;

import java.time.Duration;

import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Detects a dead connection by its missing answers, because TCP would keep it open for
 * minutes. There are two stages. If the first answer after an idle period is late, the
 * connection is <em>doubted</em>; this check is quick, because most connections die while
 * they are idle. If no answer arrives for the whole limit, the connection is given up.
 * Used on the engine's thread only.
 */
final class DeadConnectionDetector {

	private final Timers timers;

	private final long doubtNanos;

	private final long limitNanos;

	private final Runnable doubtful;

	private final Runnable tooLong;

	private Timers.@Nullable Timer timer;

	/** How many requests have not been answered yet. */
	private int owed;

	/** Whether an answer has arrived in the current period. */
	private boolean heard;

	DeadConnectionDetector(Timers timers, Duration limit, Runnable tooLong) {
		this(timers, limit, () -> {
		}, limit, tooLong);
	}

	/**
	 * Creates a detector with both stages.
	 * @param doubt how long the first answer after an idle period may take before the
	 * connection is doubted. On a busy connection, this applies to the first answer in
	 * each period of the limit
	 */
	DeadConnectionDetector(Timers timers, Duration doubt, Runnable doubtful, Duration limit, Runnable tooLong) {
		this.timers = timers;
		this.doubtNanos = doubt.toNanos();
		this.doubtful = doubtful;
		this.limitNanos = limit.toNanos();
		this.tooLong = tooLong;
	}

	void sent() {
		this.owed++;
		if (this.timer == null) {
			setTimer();
		}
	}

	private void setTimer() {
		this.heard = false;
		boolean doubts = this.doubtNanos < this.limitNanos;
		this.timer = doubts ? this.timers.schedule(this.doubtNanos, this::doubt)
				: this.timers.schedule(this.limitNanos, this::check);
	}

	private void doubt() {
		this.timer = this.timers.schedule(this.limitNanos - this.doubtNanos, this::check);
		if (!this.heard) {
			this.doubtful.run();
		}
	}

	/**
	 * Begins a new period if an answer is missing, so that earlier answers do not keep
	 * the connection from being doubted.
	 */
	void forgetAnswers() {
		if (this.timer != null && this.heard && this.owed > 0) {
			this.timer.cancel();
			setTimer();
		}
	}

	void answered() {
		this.owed--;
		this.heard = true;
	}

	/** Returns whether an answer has arrived since the connection was doubted. */
	boolean hasAnswered() {
		return this.heard;
	}

	void stop() {
		this.owed = 0;
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

	/**
	 * Ends a period by checking whether any answer has arrived in it. This needs only one
	 * timer at a time, instead of one for each batch. While no timer is set, the
	 * connection counts as idle.
	 */
	private void check() {
		this.timer = null;
		if (this.owed == 0) {
			return;
		}
		if (this.heard) {
			setTimer();
		}
		else {
			this.tooLong.run();
		}
	}

}
