package io.quorumlock.quorum.link;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Tells a node that is down from one that is slow. A node that has missed an answer is
 * probed until it answers anything, and counts as down once it has been silent for as
 * long as the link is patient. The time is added up from the pauses between the probes,
 * so a pause of this process does not count against the node. Used on the engine's thread
 * only.
 */
final class Silence {

	private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private final Timers timers;

	private final long patienceNanos;

	private final OverloadRules rules;

	private final BooleanSupplier probe;

	private Timers.@Nullable Timer timer;

	private long nanos;

	private @Nullable String error;

	/**
	 * Creates the silence of a node that has not missed an answer.
	 * @param probe sends a request, or returns {@code false} if there is no connection
	 */
	Silence(Timers timers, long patienceNanos, OverloadRules rules, BooleanSupplier probe) {
		this.timers = timers;
		this.patienceNanos = patienceNanos;
		this.rules = rules;
		this.probe = probe;
	}

	/** The node has missed an answer, and has been silent for a time. */
	void began(long silentNanos) {
		this.error = null;
		if (this.timer == null && this.patienceNanos > 0) {
			this.nanos = silentNanos;
			probeLater();
		}
	}

	/** A request has ended with an error instead of an answer. */
	void failed(String reason) {
		began(0);
		this.error = reason;
	}

	/** The error in place of the last missing answer, {@code null} if there was none. */
	@Nullable String error() {
		return this.error;
	}

	/** The node has answered, or has a new connection. */
	void ended() {
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

	/** Whether the node has not answered since it missed an answer. */
	boolean lasts() {
		return this.timer != null;
	}

	boolean meansDown() {
		return lasts() && this.rules.isDown(this.nanos, this.patienceNanos);
	}

	private void probeLater() {
		long left = this.patienceNanos - this.nanos;
		long pause = (left > 0) ? Math.min(left, PROBE_NANOS) : PROBE_NANOS;
		this.timer = this.timers.schedule(pause, () -> {
			this.nanos += pause;
			probeLater();
			if (!this.probe.getAsBoolean()) {
				// The node refuses requests at once anyway
				ended();
			}
		});
	}

}
