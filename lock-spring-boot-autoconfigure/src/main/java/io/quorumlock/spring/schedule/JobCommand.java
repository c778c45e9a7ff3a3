package io.quorumlock.spring.schedule;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/** Published when a person has paused, resumed or run a job on this instance. */
public record JobCommand(Type type, String job, @Nullable Instant until) {

	/** What was done, as the audit log names it. */
	public enum Type {

		JOB_PAUSED, JOB_RESUMED, JOB_RUN_REQUESTED

	}

}
