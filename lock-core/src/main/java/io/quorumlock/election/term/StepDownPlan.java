package io.quorumlock.election.term;

import java.time.Duration;

import io.quorumlock.election.RevokeCause;
import io.quorumlock.election.RoleSettings;
import org.jspecify.annotations.Nullable;

/**
 * How a leader steps down.
 *
 * @param successor the instance that leads next, {@code null} for the first that gets the
 * role
 * @param cooldown how long not to campaign once the role is free
 * @param drainTimeout how long to wait for work under way
 * @param waitsForPermission whether the lease is kept until its release is permitted,
 * even if no work is under way
 */
public record StepDownPlan(RevokeCause cause, @Nullable String successor, Duration cooldown, Duration drainTimeout,
		boolean waitsForPermission) {

	/** With the configured cooldown and drain timeout. */
	public static StepDownPlan planned(RevokeCause cause, @Nullable String successor, RoleSettings settings) {
		return new StepDownPlan(cause, successor, settings.cooldown(), settings.drainTimeout(), false);
	}

	/**
	 * For an instance that is shutting down, which keeps the role until everything else
	 * has been drained.
	 */
	public static StepDownPlan shutdown(RoleSettings settings) {
		return new StepDownPlan(RevokeCause.SHUTDOWN, null, Duration.ZERO, settings.drainTimeout(), true);
	}

	/**
	 * The same without waiting for permission, and with a shorter drain timeout if
	 * necessary.
	 */
	StepDownPlan permitted(Duration longest) {
		Duration timeout = (this.drainTimeout.compareTo(longest) > 0) ? longest : this.drainTimeout;
		return new StepDownPlan(this.cause, this.successor, this.cooldown, timeout, false);
	}

}
