package io.quorumlock.election.term;

import java.time.Duration;

import io.quorumlock.election.RevokeCause;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a leader steps down.
 *
 * @param successor the id of the instance that should lead next, or {@code null} if any
 * candidate may
 * @param cooldown how long this instance waits before it campaigns again, counted from
 * when the role is free
 * @param drainTimeout how long to wait for work in progress
 * @param waitsForPermission whether the drain timeout begins only with
 * {@link TermLifecycle#allowRelease()}. Until then, an idle leader keeps its lease too,
 * unless {@link TermLifecycle#releaseWhenIdle()} is called
 */
public record StepDownPlan(RevokeCause cause, @Nullable String successor, Duration cooldown, Duration drainTimeout,
		boolean waitsForPermission) {

	/** Creates a plan with the configured cooldown and drain timeout. */
	public static StepDownPlan planned(RevokeCause cause, @Nullable String successor, RoleSettings settings) {
		return new StepDownPlan(cause, successor, settings.cooldown(), settings.drainTimeout(), false);
	}

	/**
	 * Creates the plan for a shutdown, in which running work may go on until the rest of
	 * the application has finished its work.
	 */
	public static StepDownPlan shutdown(RoleSettings settings) {
		return new StepDownPlan(RevokeCause.SHUTDOWN, null, Duration.ZERO, settings.drainTimeout(), true);
	}

	/**
	 * Returns a copy that no longer waits for permission, and whose drain timeout is at
	 * most the given time.
	 */
	StepDownPlan withReleaseAllowed(Duration longest) {
		Duration timeout = (this.drainTimeout.compareTo(longest) > 0) ? longest : this.drainTimeout;
		return new StepDownPlan(this.cause, this.successor, this.cooldown, timeout, false);
	}

}
