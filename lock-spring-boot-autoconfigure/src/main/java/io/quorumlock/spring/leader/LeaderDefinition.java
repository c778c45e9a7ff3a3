package io.quorumlock.spring.leader;

import io.quorumlock.LockName;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.spring.method.call.CallStyle;
import io.quorumlock.spring.schedule.ScheduledJob;
import org.jspecify.annotations.Nullable;

/** The annotation of a method, read once and with its placeholders resolved. */
record LeaderDefinition(String role, LockName lock, OnFollower onFollower, boolean runOnGrant, CallStyle style,
		@Nullable ScheduledJob job) {

	LeaderDefinition(String role, OnFollower onFollower, boolean runOnGrant, CallStyle style,
			@Nullable ScheduledJob job) {
		this(role, LockName.ofRole(role), onFollower, runOnGrant, style, job);
	}

}
