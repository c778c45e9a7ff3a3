package io.quorumlock.node.connection;

import java.util.List;
import java.util.concurrent.TimeUnit;

import io.github.resilience4j.core.IntervalFunction;
import io.quorumlock.node.Operation;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Connects again after pauses that grow with each failure. Used on the engine's thread
 * only.
 */
public final class Reconnect {

	/**
	 * More than there are renewals in a lease time, after which no lease is left to save.
	 */
	private static final int HURRIED_ATTEMPTS = 30;

	private final Timers timers;

	private final IntervalFunction intervals;

	private final Runnable attempt;

	private Timers.@Nullable Timer timer;

	private int failures;

	private boolean stopped;

	public Reconnect(Timers timers, IntervalFunction intervals, Runnable attempt) {
		this.timers = timers;
		this.intervals = intervals;
		this.attempt = attempt;
	}

	public void now() {
		if (!this.stopped) {
			this.attempt.run();
		}
	}

	/** Tries after a pause, unless a pause is under way. */
	public void later() {
		if (this.stopped || this.timer != null) {
			return;
		}
		this.failures++;
		long millis = this.intervals.apply(this.failures);
		this.timer = this.timers.schedule(TimeUnit.MILLISECONDS.toNanos(millis), () -> {
			this.timer = null;
			now();
		});
	}

	/**
	 * Ends the pause if a renewal found no connection, or a lease could end while its
	 * node is back.
	 */
	public void notSent(List<Operation> operations) {
		if (this.timer != null && this.failures < HURRIED_ATTEMPTS
				&& operations.stream().anyMatch(Operation.Renew.class::isInstance)) {
			this.timer.cancel();
			this.timer = null;
			now();
		}
	}

	/** The next pause is a short one again. */
	public void succeeded() {
		this.failures = 0;
	}

	public void stop() {
		this.stopped = true;
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

}
