package io.quorumlock.spring.leader;

import io.quorumlock.LockName;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.spring.method.call.CallStyle;
import io.quorumlock.spring.schedule.ScheduledJob;
import org.jspecify.annotations.Nullable;

/**
 * The annotation of a method, read once.
 *
 * @param role the role to lead, placeholders resolved
 * @param lock the name under which instances compete for it
 * @param onFollower what to do on an instance that does not lead
 * @param runOnGrant whether to run the method at the beginning of each term
 * @param style how to run the method
 */
record LeaderDefinition(String role, LockName lock, OnFollower onFollower, boolean runOnGrant, CallStyle style,
		@Nullable ScheduledJob job) {

	LeaderDefinition(String role, OnFollower onFollower, boolean runOnGrant, CallStyle style,
			@Nullable ScheduledJob job) {
		this(role, LockName.ofRole(role), onFollower, runOnGrant, style, job);
	}

}
