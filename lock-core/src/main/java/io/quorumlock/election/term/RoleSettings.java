package io.quorumlock.election.term;

import java.time.Duration;

import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.validation.Require;
import org.jspecify.annotations.Nullable;

/**
 * The settings with which an instance campaigns for a role.
 *
 * @param leaseTime how long the leader's lease lasts without a renewal, or {@code null}
 * for the lock manager's default
 * @param retryInterval the longest time that a follower waits before it asks the store
 * again
 * @param drainTimeout how long a leader that steps down waits for work in progress
 * @param releaseOnDrainTimeout whether the leader releases its lease after the drain
 * timeout although work is still running. Otherwise, it lets the lease expire
 * @param cooldown how long a former leader waits before it campaigns again, counted from
 * when the role is free
 * @param standBack how long a candidate lets other candidates try first. It waits this
 * long for each role that it already leads, and longer if another candidate has a higher
 * priority
 * @param priority the priority of this instance. A leader hands the role over to a
 * candidate with a higher priority
 * @param minTenure how long a leader keeps the role before it hands over to a candidate
 * that has a higher priority or leads fewer roles
 * @param maxTenure the time after which a leader hands over to any other candidate, or
 * {@code null} for no limit
 * @param warmUp whether the instance starts to lead only after its listeners have handled
 * {@link LeadershipGranted}
 * @param onGrantedFailure what to do if a listener throws an exception for that event
 */
public record RoleSettings(@Nullable Duration leaseTime, Duration retryInterval, Duration drainTimeout,
		boolean releaseOnDrainTimeout, Duration cooldown, Duration standBack, int priority, Duration minTenure,
		@Nullable Duration maxTenure, boolean warmUp, OnGrantedFailure onGrantedFailure) {

	public RoleSettings {
		Require.positive("retryInterval", retryInterval);
		Require.notNegative("drainTimeout", drainTimeout);
		Require.notNegative("cooldown", cooldown);
		Require.notNegative("standBack", standBack);
		Require.notNegative("minTenure", minTenure);
		Require.positive("maxTenure", maxTenure);
	}

	/**
	 * Returns the default settings: the lock manager's lease time, a retry interval of
	 * one second, a drain timeout of 20 seconds, and no priority.
	 */
	public static RoleSettings defaults() {
		return new RoleSettings(null, Duration.ofSeconds(1), Duration.ofSeconds(20), false, Duration.ofSeconds(1),
				Duration.ofMillis(50), 0, Duration.ofSeconds(30), null, false, OnGrantedFailure.LOG);
	}

}
