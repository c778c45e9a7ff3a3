package io.quorumlock.quorum.link;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a node that is down from a node that is slow. After a missed answer, this
 * class probes the node until it answers anything. The node counts as down once it has
 * been silent for the store timeout.
 * <p>
 * The silence is the sum of the planned pauses between the probes, and not a difference
 * of clock readings. A pause of this process therefore does not count against the node.
 * Only the engine thread uses this class.
 */
final class FailureDetector {

	private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private final Timers timers;

	private final long storeTimeoutNanos;

	private final OverloadRules rules;

	private final BooleanSupplier probe;

	/** The timer for the next probe, or {@code null} if the node is not silent. */
	private Timers.@Nullable Timer timer;

	/** How long the node has been silent. */
	private long nanos;

	private @Nullable String error;

	/**
	 * Creates the detector for a node that has not missed an answer.
	 * @param probe sends a request, or returns {@code false} if there is no connection
	 */
	FailureDetector(Timers timers, long storeTimeoutNanos, OverloadRules rules, BooleanSupplier probe) {
		this.timers = timers;
		this.storeTimeoutNanos = storeTimeoutNanos;
		this.rules = rules;
		this.probe = probe;
	}

	/** Records that the node has missed an answer and been silent for the given time. */
	void began(long silentNanos) {
		this.error = null;
		if (this.timer == null && this.storeTimeoutNanos > 0) {
			this.nanos = silentNanos;
			probeLater();
		}
	}

	/** Records that a request has ended with an error instead of an answer. */
	void failed(String reason) {
		began(0);
		this.error = reason;
	}

	/**
	 * Returns the error of the last unanswered request, or {@code null} if that request
	 * only timed out.
	 */
	@Nullable String error() {
		return this.error;
	}

	/** Ends the silence, because the node has answered or has a new connection. */
	void ended() {
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

	/** Returns whether the node has been silent since it missed an answer. */
	boolean lasts() {
		return this.timer != null;
	}

	boolean meansDown() {
		return lasts() && this.rules.isDown(this.nanos, this.storeTimeoutNanos);
	}

	private void probeLater() {
		long left = this.storeTimeoutNanos - this.nanos;
		long pause = (left > 0) ? Math.min(left, PROBE_NANOS) : PROBE_NANOS;
		this.timer = this.timers.schedule(pause, () -> {
			this.nanos += pause;
			probeLater();
			if (!this.probe.getAsBoolean()) {
				// Without a connection, requests fail at once anyway
				ended();
			}
		});
	}

}
