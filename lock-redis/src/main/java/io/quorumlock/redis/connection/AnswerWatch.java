package io.quorumlock.redis.connection;

import java.time.Duration;

import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Detects dead connections by missing answers, as TCP would keep them open for minutes.
 * Most die while idle, so a late first answer after an idle time raises doubts much
 * sooner. Used on the engine's thread only.
 */
final class AnswerWatch {

	private final Timers timers;

	private final long doubtNanos;

	private final long limitNanos;

	private final Runnable doubtful;

	private final Runnable tooLong;

	private Timers.@Nullable Timer timer;

	private int owed;

	private boolean heard;

	AnswerWatch(Timers timers, Duration limit, Runnable tooLong) {
		this(timers, limit, () -> {
		}, limit, tooLong);
	}

	/**
	 * Watches a connection.
	 * @param doubt how long the first answer after an idle time may take before the
	 * connection is doubted; if it is busy, the first one of each period of the limit
	 */
	AnswerWatch(Timers timers, Duration doubt, Runnable doubtful, Duration limit, Runnable tooLong) {
		this.timers = timers;
		this.doubtNanos = doubt.toNanos();
		this.doubtful = doubtful;
		this.limitNanos = limit.toNanos();
		this.tooLong = tooLong;
	}

	void sent() {
		this.owed++;
		if (this.timer == null) {
			watch();
		}
	}

	private void watch() {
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

	void answered() {
		this.owed--;
		this.heard = true;
	}

	/** Whether there was an answer since the connection became doubtful. */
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
	 * One timer at a time looks back, instead of one for each batch. Without a timer, the
	 * connection counts as idle.
	 */
	private void check() {
		this.timer = null;
		if (this.owed == 0) {
			return;
		}
		if (this.heard) {
			watch();
		}
		else {
			this.tooLong.run();
		}
	}

}
