package io.quorumlock.node.connection;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.github.resilience4j.core.IntervalFunction;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.Operation;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the attempts to reconnect, with pauses that grow after each failure. Used on
 * the engine's thread only.
 */
public final class ReconnectScheduler {

	/**
	 * After this many failures, a renewal no longer shortens a pause. That is more than
	 * the renewals in one lease time, so no lease is left to save.
	 */
	private static final int HURRIED_ATTEMPTS = 30;

	/**
	 * The problems that only a person can solve. A server may lock an account out or fill
	 * its log if it is asked too often, so their pauses are ten times as long.
	 */
	private static final Set<Kind> LASTING = EnumSet.of(Kind.CREDENTIALS, Kind.PERMISSION, Kind.TLS, Kind.TABLES,
			Kind.GRANTS, Kind.UNSUPPORTED, Kind.NODE_SET, Kind.DUPLICATE);

	private static final int LASTING_FACTOR = 10;

	private final Timers timers;

	private final IntervalFunction intervals;

	private final Runnable attempt;

	private Timers.@Nullable Timer timer;

	private volatile Runnable onFailed = () -> {
	};

	private int failures;

	private boolean stopped;

	public ReconnectScheduler(Timers timers, IntervalFunction intervals, Runnable attempt) {
		this.timers = timers;
		this.intervals = intervals;
		this.attempt = attempt;
	}

	/**
	 * Returns pauses that double after each failure. They are random, so that the
	 * instances do not return to a server at the same instant, and none exceeds the
	 * longest.
	 */
	public static IntervalFunction pauses(Duration first, Duration longest) {
		// The growth ends below the maximum, so that the longest pauses are random too
		long limit = longest.toMillis();
		IntervalFunction growth = IntervalFunction.ofExponentialBackoff(first.toMillis(), 2,
				Math.max(1, limit * 2 / 3));
		return (attempt) -> Math.min(IntervalFunction.ofRandomized(growth.apply(attempt), 0.5).apply(1), limit);
	}

	/**
	 * Sets the listener for the first attempt of an outage that fails. Any thread may
	 * call this method.
	 */
	public void onFailed(Runnable listener) {
		this.onFailed = listener;
	}

	public void now() {
		if (!this.stopped) {
			this.attempt.run();
		}
	}

	/** Schedules an attempt after a pause, unless an attempt is already scheduled. */
	public void later() {
		later(1);
	}

	/** Schedules an attempt after a pause that suits the problem. */
	public void later(NodeProblem problem) {
		later(LASTING.contains(problem.kind()) ? LASTING_FACTOR : 1);
	}

	private void later(int factor) {
		if (this.stopped || this.timer != null) {
			return;
		}
		this.failures++;
		long millis = this.intervals.apply(this.failures) * factor;
		this.timer = this.timers.schedule(TimeUnit.MILLISECONDS.toNanos(millis), () -> {
			this.timer = null;
			now();
		});
		// The first failure is the loss of the connection
		if (this.failures == 2) {
			this.onFailed.run();
		}
	}

	/**
	 * Reacts to operations that found no connection. If they include a renewal, the pause
	 * ends immediately. Otherwise, a lease could expire during the pause although the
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

	/** Records a successful connection, so that the next pause is short again. */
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
