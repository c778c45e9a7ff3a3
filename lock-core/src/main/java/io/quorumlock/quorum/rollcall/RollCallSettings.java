package io.quorumlock.quorum.rollcall;

import java.time.Duration;

import io.quorumlock.node.MembershipRules;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.time.Moment;

/**
 * The times of the roll call for one instance.
 *
 * @param guard the instance's restart guard, for which its entries last. With zero, the
 * instance does not take part
 * @param drift how far the clocks may drift apart
 * @param rules the decisions, and the times that all instances share
 */
public record RollCallSettings(Duration guard, ClockDrift drift, RollCallRules rules) {

	/**
	 * Returns how long a membership view stays good. It must run out within a whole
	 * quarantine, after which newcomers become known without the instances that have not
	 * come back.
	 */
	Duration viewTime() {
		return Duration.ofMillis(MembershipRules.viewMillis(this.guard.toMillis()));
	}

	/** Returns the time between the heartbeats of an idle instance. */
	long heartbeatNanos() {
		return viewTime().toNanos() / 3;
	}

	/** Returns a fraction of the short time, from which all brief pauses are derived. */
	long shortNanos(int divisor) {
		return this.rules.shortTime().toNanos() / divisor;
	}

	/** Returns a moment on this instance at which a time has not passed on a node yet. */
	Moment until(Moment from, Duration time) {
		return from.plus(time.toMillis() * 1_000_000 - this.drift.marginNanos(time));
	}

	/** Returns how much has surely passed on other clocks if one has measured a time. */
	Duration atLeast(Duration measured) {
		return measured.minusNanos(this.drift.marginNanos(measured.abs()));
	}

}
