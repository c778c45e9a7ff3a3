package io.quorumlock.election.campaign;

import java.time.Duration;

import io.quorumlock.election.term.RoleContext;
import io.quorumlock.log.Loggers;
import org.slf4j.Logger;

/**
 * Lowers the priority that an instance announces after a failed listener has made it step
 * down. Otherwise, a working leader would hand the role back after each minimum tenure.
 * The instance remains a candidate, and takes a free role as promptly as before.
 * <p>
 * The state changes on the engine's thread. Any thread may read the priority.
 */
final class PriorityBackoff {

	private static final Duration SHORTEST = Duration.ofMinutes(1);

	private static final Duration LONGEST = Duration.ofMinutes(16);

	private static final Logger logger = Loggers.get(PriorityBackoff.class);

	private final RoleContext context;

	/** The length of the latest back-off, or zero after a reset. */
	private volatile long nanos;

	private volatile long failedAt;

	PriorityBackoff(RoleContext context) {
		this.context = context;
	}

	/**
	 * Begins a back-off that is twice as long as the last one. Failures during a back-off
	 * do not count, because a free role is retried within seconds.
	 */
	void recordFailure() {
		if (isActive()) {
			return;
		}
		long next = hasFailed() ? Math.min(2 * this.nanos, LONGEST.toNanos()) : SHORTEST.toNanos();
		this.failedAt = this.context.nanos();
		this.nanos = next;
		logger.atInfo()
			.addKeyValue("role", this.context.role())
			.log("This instance has the lowest priority for role '{}' for {} min, because a listener has failed",
					this.context.role(), Duration.ofNanos(next).toMinutes());
	}

	private boolean isActive() {
		return hasFailed() && this.context.nanos() - this.failedAt < this.nanos;
	}

	boolean hasFailed() {
		return this.nanos != 0;
	}

	void reset() {
		this.nanos = 0;
	}

	/** Returns the priority to announce to the other instances. */
	int priority() {
		return isActive() ? Integer.MIN_VALUE : this.context.settings().priority();
	}

}
