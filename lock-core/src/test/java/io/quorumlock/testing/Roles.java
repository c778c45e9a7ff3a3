package io.quorumlock.testing;

import java.time.Duration;

import io.quorumlock.election.term.OnGrantedFailure;
import io.quorumlock.election.term.RoleSettings;

/**
 * Varies the settings of a role.
 */
public final class Roles {

	private Roles() {
	}

	/** Returns a copy with the given lease time and retry interval. */
	public static RoleSettings withLease(RoleSettings base, Duration leaseTime, Duration retryInterval) {
		return new RoleSettings(leaseTime, retryInterval, base.drainTimeout(), base.releaseOnDrainTimeout(),
				base.cooldown(), base.standBack(), base.priority(), base.minTenure(), base.maxTenure(), base.warmUp(),
				base.onGrantedFailure());
	}

	/** Returns a copy with the given settings for stepping down. */
	public static RoleSettings withDrain(RoleSettings base, Duration drainTimeout, boolean releaseOnDrainTimeout,
			Duration cooldown) {
		return new RoleSettings(base.leaseTime(), base.retryInterval(), drainTimeout, releaseOnDrainTimeout, cooldown,
				base.standBack(), base.priority(), base.minTenure(), base.maxTenure(), base.warmUp(),
				base.onGrantedFailure());
	}

	/** Returns a copy with the given settings for choosing between candidates. */
	public static RoleSettings withPreference(RoleSettings base, int priority, Duration minTenure, Duration maxTenure,
			Duration standBack) {
		return new RoleSettings(base.leaseTime(), base.retryInterval(), base.drainTimeout(),
				base.releaseOnDrainTimeout(), base.cooldown(), standBack, priority, minTenure, maxTenure, base.warmUp(),
				base.onGrantedFailure());
	}

	/** Returns a copy with the given settings for the start of a term. */
	public static RoleSettings withStart(RoleSettings base, boolean warmUp, OnGrantedFailure onGrantedFailure) {
		return new RoleSettings(base.leaseTime(), base.retryInterval(), base.drainTimeout(),
				base.releaseOnDrainTimeout(), base.cooldown(), base.standBack(), base.priority(), base.minTenure(),
				base.maxTenure(), warmUp, onGrantedFailure);
	}

}
