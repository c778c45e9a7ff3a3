package io.quorumlock.spring.schedule.run;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * The event that is published when an operator has paused, resumed or run a job through
 * this instance.
 */
public record JobCommand(Type type, String job, @Nullable Instant until) {

	/** What was done, as the audit log names it. */
	public enum Type {

		JOB_PAUSED, JOB_RESUMED, JOB_RUN_REQUESTED

	}

}
